/** Which events a curve may need to be understood: who ran, who led, what was broken or changed. */
import type { TimelineEvent } from '../../api/timeline.ts';

const kinds: ReadonlySet<TimelineEvent['kind']> = new Set([
  'ensembleStarted',
  'memberStarted',
  'memberStopped',
  'memberKilled',
  'memberCrashed',
  'memberPaused',
  'memberResumed',
  'leaderLost',
  'leaderElected',
  'faultInjected',
  'faultHealed',
  'faultsCleared',
  'healed',
  'changeBegun',
  'changeFinished',
  'recoveryBegun',
  'recoveryFinished',
  'leadershipTransferred',
  'workloadStarted',
  'workloadStopped',
  'settingsChanged',
  'treeRestored',
]);

export function explains({ kind }: TimelineEvent): boolean {
  return kinds.has(kind);
}
