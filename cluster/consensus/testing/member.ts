/** Types of the in-memory test ensemble. */

import type { Entry } from '../../base/entry.ts';
import type { Incarnation, MemberId } from '../../base/ids.ts';
import type { MemberIdentity } from '../../base/membership.ts';
import type { EncodedEffects, EncodedMessage, Engine } from '../engine.ts';
import type { ReadOutcome } from '../state.ts';
import type { TestDisk } from './disk.ts';

export interface Frame {
  readonly from: MemberId;
  readonly incarnation: Incarnation;
  readonly to: MemberId;
  readonly bytes: Uint8Array;
}

export interface Write {
  readonly batch: EncodedEffects['persist'];
  readonly sendAfter: readonly EncodedMessage[];
}

export interface EnsembleMember extends MemberIdentity {
  readonly disk: TestDisk;
  /** Null while crashed. */
  engine: Engine | null;
  writes: Write[];
  applied: Entry[];
  reads: ReadOutcome[];
  snapshotOffer: EncodedEffects['fetchSnapshot'];
}
