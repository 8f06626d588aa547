/** Holds a member process's injected faults, which can be set before its replica exists. */

import { isDeepStrictEqual } from 'node:util';
import { type MemberFaults, noMemberFaults } from '#api/faults/definition/member-faults.ts';
import type { MemberId } from '#base/ids.ts';
import { FaultyPorts } from '#engine/fault-injection/faulty-ports.ts';
import type { Disk } from '#engine/ports/disk.ts';
import { createClock } from '#engine/runtime/clock.ts';
import { createRandom } from '#engine/runtime/random.ts';
import { ResourceStarver } from '#engine/runtime/starvation.ts';
import { LocalizedError } from '#i18n/error.ts';
import { memberMessages } from '#i18n/messages/member.en.ts';

export class FaultContext {
  readonly ports: FaultyPorts;
  readonly #starver: ResourceStarver;
  #starvationKey = '';
  hasFaults: boolean;

  constructor(faults: MemberFaults, { self, disk }: { readonly self: MemberId; readonly disk: Disk }) {
    const clock = createClock();
    this.ports = new FaultyPorts({ self, clock, disk, random: createRandom(), crash }, faults);
    this.#starver = new ResourceStarver(clock);
    this.hasFaults = !isDeepStrictEqual(faults, noMemberFaults);
  }

  setFaults(faults: MemberFaults): void {
    this.ports.setFaults(faults);
    this.hasFaults = !isDeepStrictEqual(faults, noMemberFaults);
    const starvation = JSON.stringify(faults.starvation);
    if (starvation === this.#starvationKey) return;
    this.#starvationKey = starvation;
    this.#starver.set(faults.starvation);
  }
}

/** Uses SIGKILL so that no handler or `finally` block runs. */
function crash(): never {
  process.kill(process.pid, 'SIGKILL');
  throw new LocalizedError(memberMessages.killed);
}
