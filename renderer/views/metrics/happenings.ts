/** Converts timeline events into intervals and instants that annotate the charts. */
import type { TimelineEvent } from '../../../cluster/api/timeline.ts';
import type { Translate } from '../../i18n/translate.ts';
import { eventSentence } from '../timeline/event-words.ts';

export interface Happening {
  readonly key: string;
  readonly kind: 'fault' | 'down' | 'leaderless' | 'moment';
  readonly label: string;
  readonly fromMs: number;
  /** Null while ongoing. */
  readonly toMs: number | null;
}

type Kind = TimelineEvent['kind'];

const goingDown: ReadonlySet<Kind> = new Set([
  'memberStopped',
  'memberKilled',
  'memberCrashed',
  'memberPaused',
]);
const comingBack: ReadonlySet<Kind> = new Set(['memberStarted', 'memberResumed']);
const moments: ReadonlySet<Kind> = new Set([
  'leaderElected',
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
export function happenings(events: readonly TimelineEvent[], t: Translate): readonly Happening[] {
  const found: Happening[] = [];
  const open = new Map<string, number>();

  function begin(key: string, happening: Omit<Happening, 'key' | 'toMs'>): void {
    end(key, happening.fromMs);
    open.set(key, found.length);
    found.push({ ...happening, key: `${key} ${happening.fromMs}`, toMs: null });
  }
  function end(key: string, toMs: number): void {
    const at = open.get(key);
    const begun = at === undefined ? undefined : found[at];
    if (at !== undefined && begun !== undefined) found[at] = { ...begun, toMs };
    open.delete(key);
  }

  for (const event of events) {
    const { kind, member, facts, atMs } = event;
    const span = { label: eventSentence(t, event), fromMs: atMs };
    if (goingDown.has(kind)) begin(`member ${member}`, { ...span, kind: 'down' });
    else if (comingBack.has(kind)) end(`member ${member}`, atMs);
    else if (kind === 'faultInjected') begin(`fault ${facts['id']}`, { ...span, kind: 'fault' });
    else if (kind === 'faultHealed') end(`fault ${facts['id']}`, atMs);
    else if (kind === 'leaderLost') begin('leader', { ...span, kind: 'leaderless' });
    if (kind === 'leaderElected') end('leader', atMs);
    // End the downtime of a replaced or removed member, whose old process never restarts.
    if (kind === 'changeFinished') end(`member ${member}`, atMs);
    if (kind === 'faultsCleared')
      for (const key of [...open.keys()]) if (key.startsWith('fault')) end(key, atMs);
    if (moments.has(kind))
      found.push({ ...span, key: `event ${event.sequence}`, kind: 'moment', toMs: atMs });
  }
  return found;
}
