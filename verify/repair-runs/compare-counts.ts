/** Compares the figures of the accounts with the record of all kazoo clients, however many there are. */

import type { FailureAccount } from '#api/history/accounts.ts';
import { openingText } from './compare-account.ts';
import type { WitnessEvent } from './witnesses.ts';

/** Returns a line for each disagreement. */
export function compareCounts(
  failures: readonly FailureAccount[],
  record: readonly WitnessEvent[],
): readonly string[] {
  const clients = failures.flatMap(({ account }) => account.clients);
  const known = new Set(record.map(({ session }) => session));
  const count = (kind: WitnessEvent['kind']) => record.filter((event) => event.kind === kind).length;
  const rows = clients.filter(({ session }) => known.has(session));
  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
  const figures = [
    ['expired sessions', rows.filter(({ end }) => end !== null).length, count('expired')],
    ['reconnections', sum(rows.map(({ reconnections }) => reconnections)), count('connected') - known.size],
    [
      'sessions lost in the summaries',
      sum(failures.map(({ account }) => account.summary.sessionsLost)),
      clients.filter(({ end }) => end !== null).length,
    ],
    ['affected clients', sum(failures.map(({ account }) => account.clientCount)), clients.length],
  ] as const;
  const texts = failures.flatMap((it) => [
    openingText(it),
    it.account.summary.service,
    ...it.account.events.map(({ text }) => text),
  ]);
  return [
    ...figures.flatMap(([name, reported, recorded]) =>
      reported === recorded ? [] : `${name}: reported ${reported}, recorded ${recorded}`,
    ),
    ...[...texts.join(' ').matchAll(/(\d+) of (\d+) (members|servers|voters)/g)].flatMap(
      ([text, part, whole]) => (Number(part) > Number(whole) ? `an account says "${text}"` : []),
    ),
  ];
}
