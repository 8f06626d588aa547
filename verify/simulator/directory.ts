/** A simulated data directory. It belongs to one member identity and survives restarts. */
import { assert } from '#base/assert.ts';
import type { MemberId } from '#base/ids.ts';
import { type ClusterId, incarnation } from '#base/ids.ts';
import type { MemberIdentity, Membership } from '#base/membership.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { encodeInitialHardState } from '#engine/consensus/hard-state-codec.ts';
import { initialise } from '#engine/wal/initialise.ts';
import { SimDisk } from './disk.ts';
import type { Scheduler } from './scheduler.ts';

export interface Directory {
  readonly identity: MemberIdentity;
  readonly disk: SimDisk;
}

export function drawIdentity(id: MemberId, random: SeededRandom): MemberIdentity {
  return { id, incarnation: incarnation(random.fork('incarnation').below(2 ** 32) + 1) };
}

export function makeDirectory(options: {
  readonly identity: MemberIdentity;
  readonly cluster: ClusterId;
  /** Null for a member that joins an existing ensemble. */
  readonly bootstrap: Membership | null;
  readonly scheduler: Scheduler;
  readonly random: SeededRandom;
}): Directory {
  const { identity, cluster, bootstrap, scheduler } = options;
  const disk = new SimDisk({ scheduler, random: options.random.fork('disk') });
  const initialised = initialise(
    disk.open((callback) => callback()),
    { cluster, member: identity.id, incarnation: identity.incarnation },
    bootstrap === null ? null : { membership: bootstrap, hardState: encodeInitialHardState() },
  );
  assert(initialised.ok, 'failed to initialise an empty disk');
  return { identity, disk };
}
