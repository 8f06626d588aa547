/** The live feed of events. It resumes after the last event that a client received and reports how many it missed. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { consoleEventsPeriodMs, eventsPerResponseMax } from '#base/limits.ts';
import type { ConsoleSupervisor } from '#control/console-server/ports.ts';
import type { Feed, FeedSink } from '#control/console-server/subscription.ts';
import { createThrottle } from '#control/console-server/throttle.ts';

type EventSource = Pick<ConsoleSupervisor, 'events' | 'onEvent'>;

export function recentEvents(supervisor: EventSource, after: number, isPaged = false): EnsembleEvent[] {
  const events = supervisor.events(after);
  return isPaged ? events.slice(0, eventsPerResponseMax) : events.slice(-eventsPerResponseMax);
}

export function openEventFeed(
  after: number,
  { supervisor, sink }: { readonly supervisor: EventSource; readonly sink: FeedSink },
): Feed {
  const newest = supervisor.events(0).at(-1)?.sequence ?? 0;
  // A higher sequence number must come from an earlier run.
  let lastSent = after > newest ? 0 : after;

  function send(as: 'snapshot' | 'delta'): void {
    const events = recentEvents(supervisor, lastSent);
    const missed = events[0] === undefined ? 0 : events[0].sequence - lastSent - 1;
    if (as === 'delta' && events.length === 0) return;
    const isSent =
      as === 'delta' && missed === 0
        ? sink.delta({ view: 'events', events })
        : sink.snapshot({ view: 'events', events, missed });
    if (isSent) lastSent = events.at(-1)?.sequence ?? lastSent;
  }

  send('snapshot');
  const throttle = createThrottle(consoleEventsPeriodMs, () => send('delta'));
  const unsubscribe = supervisor.onEvent(throttle.request);
  return {
    resync: () => send('snapshot'),
    stop() {
      unsubscribe();
      throttle.stop();
    },
  };
}
