/** Summarizes the servers' logs: periods without a quorum, elections, restarts, expired sessions and warnings. */

import { periodText } from '#api/outage/logged-time.ts';
import type { Activity } from '#api/outage/outage-diagnosis.ts';
import { durationText } from '#base/duration-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import type { LoggedEvent } from '../input/evidence.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { serverText } from '../servers/names.ts';
import { displayed } from './merged-log.ts';

interface Period {
  readonly from: number;
  to: number;
  count: number;
}

/** Only the longest periods and the largest bursts of each server are listed. */
const periodsMax = 3;
const warningsMax = 5;
/** An ordinary election is shorter. */
const outageMinMs = 2_000;
const burst = { sessionsMin: 5, gapMaxMs: 10_000 };

export function summarizeActivity({ servers }: Ensemble): Activity[] {
  const tallies = [
    ...new Set(
      servers.flatMap(({ streams }) =>
        streams.flatMap(({ writer, tally }) => (writer === 'server' ? [tally] : [])),
      ),
    ),
  ];
  const warnings = new Map<string, { example: string; count: number }>();
  for (const [kind, { example, count }] of tallies.flatMap((tally) => [...tally.warnings]))
    warnings.set(kind, { example, count: count + (warnings.get(kind)?.count ?? 0) });
  const general = { member: null, from: null, to: null };
  return [
    ...servers.flatMap(serverActivity),
    ...[...warnings.values()]
      .filter(({ count }) => count > 2)
      .sort((a, b) => b.count - a.count)
      .slice(0, warningsMax)
      .map(
        ({ example, count }): Activity => ({
          ...general,
          kind: 'warning',
          count,
          what: messages.frequentWarning({ count }),
          example: displayed(example, 300),
        }),
      ),
    ...(tallies.every(({ isComplete }) => isComplete)
      ? []
      : [
          {
            ...general,
            kind: 'incomplete',
            count: 0,
            what: messages.summaryIncomplete,
            example: null,
          } as const,
        ]),
  ];
}

function serverActivity(participant: Participant): Activity[] {
  const { id: member } = participant;
  const server = serverText(participant, member);
  const events = eventsOf(participant);
  const timesOf = (kind: LoggedEvent['event']) =>
    events.flatMap(({ event, at }) => (event === kind ? [at] : []));
  // A standalone server reads its configuration twice. A start at the beginning of the log is no restart.
  const starts = new Map(events.flatMap(({ event, run, at }) => (event === 'start' ? [[run, at]] : [])));
  if (events[0]?.event === 'start') starts.delete(events[0].run);
  const describe = (
    kind: Activity['kind'],
    periods: readonly Period[],
    text: (params: {
      server: DisplayText;
      count: number;
      period: DisplayText;
      duration: DisplayText;
    }) => DisplayText,
  ) =>
    periods.slice(0, periodsMax).map(({ from, to, count }): Activity => {
      const what = text({ server, count, period: periodText(from, to), duration: durationText(to - from) });
      return { kind, member, count, from, to, what, example: null };
    });
  const outages = periodsWithoutQuorum(events).filter(({ from, to }) => to - from >= outageMinMs);
  const bursts = clusters(timesOf('expiry'), burst.gapMaxMs).filter(
    ({ count }) => count >= burst.sessionsMin,
  );
  // One client whose session keeps expiring causes no burst.
  const expiries = bursts.length > 0 ? bursts : clusters(timesOf('expiry')).filter(({ count }) => count > 1);
  return [
    ...describe(
      'withoutQuorum',
      outages.sort((a, b) => b.to - b.from - (a.to - a.from)),
      messages.withoutQuorum,
    ),
    ...describe('elections', clusters(timesOf('election')), messages.elections),
    ...describe('restarts', clusters([...starts.values()]), messages.restarts),
    ...describe(
      'expiredSessions',
      expiries.sort((a, b) => b.count - a.count),
      messages.expiredSessions,
    ),
  ];
}

/**
 * The logged events of a server, oldest first. An event that is in two files, such as the log and the standard
 * output, is counted once.
 */
function eventsOf({ streams, id }: Participant): readonly LoggedEvent[] {
  const seen = new Set<string>();
  return streams
    .flatMap(({ tally, isShared }) => {
      const events = tally.events.filter(
        ({ event, at, run }) => (!isShared || run.id === id) && !seen.has(`${event} ${at}`),
      );
      for (const { event, at } of events) seen.add(`${event} ${at}`);
      return events;
    })
    .sort((a, b) => a.at - b.at);
}

/** Each lasts from an election until the server joins a quorum, or until the log of its process ends. */
function periodsWithoutQuorum(events: readonly LoggedEvent[]): readonly Period[] {
  const periods: Period[] = [];
  let open: Period | null = null;
  for (const { event, at, run } of events) {
    if (event === 'election') {
      if (open === null) {
        open = { from: at, to: at, count: 1 };
        periods.push(open);
      }
      open.to = run.lastAt ?? at;
    } else if (open !== null) {
      if (event !== 'start') open.to = at;
      open = null;
    }
  }
  return periods;
}

function clusters(times: readonly number[], gapMaxMs = Number.POSITIVE_INFINITY): readonly Period[] {
  const periods: Period[] = [];
  for (const at of times) {
    const last = periods.at(-1);
    if (last === undefined || at - last.to > gapMaxMs) periods.push({ from: at, to: at, count: 1 });
    else [last.to, last.count] = [at, last.count + 1];
  }
  return periods;
}
