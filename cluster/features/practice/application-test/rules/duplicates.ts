/** Finds the sequential znodes that an application has created twice, and that the control has only once. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { hexId } from '#base/ids.ts';
import { nameOf, parentPath } from '#base/path.ts';
import { joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { siblingsKey } from '../../client-history/recovery-rules.ts';
import type { Expectation } from './expectation.ts';
import { moreOfKind } from './period.ts';
import type { RunRecord, Sample } from './run-record.ts';

export interface Duplicate {
  readonly kind: 'ownLock' | 'duplicate';
  readonly session: string;
  /** The parent of both znodes. */
  readonly path: string;
  readonly first: string;
  readonly last: string;
}

export const findDuplicates = (
  expectation: Expectation,
  run: RunRecord,
  samples: readonly Sample[],
): readonly Duplicate[] => [
  ...ephemeralPairs(expectation, run, samples),
  ...persistentPairs(expectation, run),
];

/** All the duplicates must have the same kind. */
export function duplicateFinding([duplicate, ...others]: readonly [Duplicate, ...Duplicate[]]): TestFinding {
  const { kind, session, path, first, last } = duplicate;
  const named = { session: hexId(session), path, first: nameOf(first), second: nameOf(last) };
  return {
    kind,
    text: joinText([messages[kind](named), ...moreOfKind(others)], ' '),
    advice: messages.duplicateAdvice,
    paths: [...new Set([path, ...others.map((it) => it.path)])],
  };
}

/**
 * The threads of a correct client can share a session, and one instance can take over the znodes of another. So both
 * the session and the parent must have more znodes than ever in the control, and the first one must stay.
 */
function ephemeralPairs(
  { control, growing }: Expectation,
  run: RunRecord,
  samples: readonly Sample[],
): readonly Duplicate[] {
  const pairs = new Map<string, Duplicate>();
  const fromMs = samples[0]?.atMs ?? 0;
  for (const { ownQueues, counts } of samples)
    for (const { key, session, first, behind, isLock } of ownQueues) {
      // A client can also copy the name of a sequential znode, as a queue does for the lock of an entry.
      if (run.activities.has(siblingsKey('create-ephemeral', first))) continue;
      const hasStayed = (run.state.seenAtMs.get(first) ?? Number.POSITIVE_INFINITY) <= fromMs;
      const isMore = (counts.get(key) ?? 0) > (control.holdings.get(key)?.paths.length ?? 1);
      if (!hasStayed || !isMore || growing.has(key) || !run.tested.has(key) || pairs.has(first)) continue;
      const isUsual = control.samples.some((it) =>
        it.ownQueues.some((own) => own.key === key && own.behind.length >= behind.length),
      );
      const pair = { session, path: parentPath(first), first, last: behind.at(-1) ?? first };
      if (!isUsual) pairs.set(first, { ...pair, kind: isLock ? 'ownLock' : 'duplicate' });
    }
  return [...pairs.values()];
}

/** A repetition has the same data, unless the control repeats its data too. Otherwise only the total can show it. */
function persistentPairs(
  { control, repeated }: Expectation,
  { activities, state: { lostReply, ends } }: RunRecord,
): readonly Duplicate[] {
  if (lostReply?.request.kind !== 'create-sequential' || lostReply.isRemoved) return [];
  const { request, session, later } = lostReply;
  const key = siblingsKey(request.kind, request.path);
  const usual = control.activities.get(key)?.count ?? 0;
  const same = later.slice(0, usual).find(({ checksum }) => checksum === request.checksum);
  const isEndless = [...repeated.values()].some(({ kind, path }) => siblingsKey(kind, path) === key);
  const isSurplus =
    usual > 0 &&
    !isEndless &&
    !ends.some(({ restart }) => restart !== null) &&
    (activities.get(key)?.count ?? 0) > usual;
  const second = (control.repeatedData.has(key) ? undefined : same) ?? (isSurplus ? later[0] : undefined);
  return second === undefined
    ? []
    : [
        {
          kind: 'duplicate',
          session,
          path: parentPath(request.path),
          first: request.path,
          last: second.path,
        },
      ];
}
