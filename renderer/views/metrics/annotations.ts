/** Converts timeline events into intervals and instants that annotate the charts. */
import type { TimelineEvent } from '../../../cluster/api/timeline.ts';
import type { Translate } from '../../i18n/translate.ts';
import { formatEventSummary } from '../timeline/event-summary.ts';

export interface Annotation {
  readonly key: string;
  readonly kind: 'fault' | 'down' | 'leaderless' | 'instant';
  readonly label: string;
  readonly fromMs: number;
  /** Null while ongoing. */
  readonly toMs: number | null;
}

type Kind = TimelineEvent['kind'];

const downEvents: ReadonlySet<Kind> = new Set([
  'memberStopped',
  'memberKilled',
  'memberCrashed',
  'memberPaused',
  'memberUnreachable',
]);
const upEvents: ReadonlySet<Kind> = new Set(['memberStarted', 'memberResumed', 'memberReachable']);
const instantEvents: ReadonlySet<Kind> = new Set([
  'leaderElected',
  'memberRestarted',
  'zxidDecreased',
  'leadershipTransferred',
  'changeBegun',
  'changeFinished',
  'recoveryBegun',
  'recoveryFinished',
  'workloadStarted',
  'workloadStopped',
  'settingsChanged',
  'treeRestored',
]);

/** Returns annotations oldest first. */
export function buildAnnotations(events: readonly TimelineEvent[], t: Translate): readonly Annotation[] {
  const annotations: Annotation[] = [];
  const open = new Map<string, number>();

  function start(key: string, annotation: Omit<Annotation, 'key' | 'toMs'>): void {
    end(key, annotation.fromMs);
    open.set(key, annotations.length);
    annotations.push({ ...annotation, key: `${key} ${annotation.fromMs}`, toMs: null });
  }
  function end(key: string, toMs: number): void {
    const index = open.get(key);
    const started = index === undefined ? undefined : annotations[index];
    if (index !== undefined && started !== undefined) annotations[index] = { ...started, toMs };
    open.delete(key);
  }

  for (const event of events) {
    const { kind, member, facts, atMs } = event;
    const span = { label: formatEventSummary(t, event), fromMs: atMs };
    if (downEvents.has(kind)) start(`member ${member}`, { ...span, kind: 'down' });
    else if (upEvents.has(kind)) end(`member ${member}`, atMs);
    else if (kind === 'faultInjected') start(`fault ${facts['id']}`, { ...span, kind: 'fault' });
    else if (kind === 'faultHealed') end(`fault ${facts['id']}`, atMs);
    else if (kind === 'leaderLost') start('leader', { ...span, kind: 'leaderless' });
    if (kind === 'leaderElected') end('leader', atMs);
    // End the downtime of a replaced or removed member, whose old process never restarts.
    if (kind === 'changeFinished') end(`member ${member}`, atMs);
    if (kind === 'faultsCleared')
      for (const key of [...open.keys()]) if (key.startsWith('fault')) end(key, atMs);
    if (instantEvents.has(kind))
      annotations.push({ ...span, key: `event ${event.sequence}`, kind: 'instant', toMs: atMs });
  }
  return annotations;
}
