/** Converts timeline events into intervals and instants that annotate the charts. */
import { classifyEvent } from '../../../cluster/api/history/events.ts';
import type { TimelineEvent } from '../../../cluster/api/history/timeline.ts';
import type { SummarizeEvent } from '../text/use-engine-text.ts';

export interface Annotation {
  readonly key: string;
  readonly kind: 'fault' | 'down' | 'leaderless' | 'instant';
  readonly label: string;
  readonly fromMs: number;
  /** Null while ongoing. */
  readonly toMs: number | null;
}

/** Returns annotations oldest first. */
export function buildAnnotations(
  events: readonly TimelineEvent[],
  summarize: SummarizeEvent,
): readonly Annotation[] {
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
    const { chart } = classifyEvent(event);
    const span = { label: summarize(event), fromMs: atMs };
    if (chart === 'memberDown') start(`member ${member}`, { ...span, kind: 'down' });
    else if (chart === 'memberUp') end(`member ${member}`, atMs);
    else if (kind === 'faultInjected') start(`fault ${facts['id']}`, { ...span, kind: 'fault' });
    else if (kind === 'faultHealed') end(`fault ${facts['id']}`, atMs);
    else if (kind === 'leaderLost') start('leader', { ...span, kind: 'leaderless' });
    if (kind === 'leaderElected' || kind === 'leaderResumed') end('leader', atMs);
    // End the downtime of a replaced or removed member, whose old process never restarts.
    if (kind === 'changeFinished') end(`member ${member}`, atMs);
    if (kind === 'faultsCleared')
      for (const key of [...open.keys()]) if (key.startsWith('fault')) end(key, atMs);
    if (chart === 'instant')
      annotations.push({ ...span, key: `event ${event.sequence}`, kind: 'instant', toMs: atMs });
  }
  return annotations;
}
