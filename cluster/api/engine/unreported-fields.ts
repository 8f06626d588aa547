/** The fields of a member's report that an engine does not measure. They hold empty values and must not be shown. */

import type { MemberReport } from '../ensemble/ensemble.ts';
import { byImplementation, type EngineName } from './engines.ts';

const unreported = byImplementation<ReadonlySet<keyof MemberReport>>({
  embedded: new Set(),
  zookeeper: new Set([
    'votedFor',
    'first',
    'digest',
    'followers',
    'parents',
    'fsyncP99Ms',
    'busiest',
    'knocks',
    'wallMs',
    'loopLagMs',
    'memoryBytes',
    'cpuMs',
    'incarnation',
    'membershipIndex',
    'disk',
    'snapshots',
    'logBytes',
    'checkpoint',
  ]),
});

export function unreportedFields(engine: EngineName): ReadonlySet<keyof MemberReport> {
  return unreported[engine];
}
