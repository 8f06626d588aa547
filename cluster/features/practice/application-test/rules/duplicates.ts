/** Finds the sequential znodes that an application has created twice, and that the control has only once. */

import type { TestFinding } from '../../../../api/faults/application-tests.ts';
import { hexId } from '../../../../base/ids.ts';
import { nameOf, parentPath } from '../../../../base/path.ts';
import { joinText } from '../../../../i18n/message.ts';
import { applicationTestMessages as messages } from '../../../../i18n/messages/application-test.en.ts';
import type { Expectation } from './expectation.ts';
import { siblingsKey } from './keys.ts';
import type { OwnSiblings, RunRecord, Sample } from './run-record.ts';

type Pair = Pick<OwnSiblings, 'session' | 'first' | 'last'> & { readonly kind: 'ownLock' | 'duplicate' };

export function duplicateFindings(
  expectation: Expectation,
  run: RunRecord,
  samples: readonly Sample[],
): readonly TestFinding[] {
  const pairs = [...ephemeralPairs(expectation, run, samples), ...persistentPairs(expectation, run)];
  return (['ownLock', 'duplicate'] as const).flatMap((kind) => {
    const [pair, ...others] = pairs.filter((it) => it.kind === kind);
    if (pair === undefined) return [];
    const { session, first, last } = pair;
    const named = {
      session: hexId(session),
      path: parentPath(first),
      first: nameOf(first),
      second: nameOf(last),
    };
    const more = others.length === 0 ? [] : [messages.moreOfKind({ count: others.length })];
    return { kind, text: joinText([messages[kind](named), ...more], ' '), advice: messages.duplicateAdvice };
  });
}

/**
 * The threads of a correct client can share a session, and one instance can take over the znodes of another. So both
 * the session and the parent must have more znodes than ever in the control, and the first one must stay.
 */
function ephemeralPairs(
  { control, growing }: Expectation,
  run: RunRecord,
  samples: readonly Sample[],
): readonly Pair[] {
  const pairs = new Map<string, Pair>();
  const fromMs = samples[0]?.atMs ?? 0;
  for (const { ownSiblings, counts } of samples)
    for (const { key, count, ...pair } of ownSiblings) {
      // A client can also copy the name of a sequential znode, as a queue does for the lock of an entry.
      if (run.activities.has(siblingsKey('create-ephemeral', pair.first))) continue;
      const hasStayed = (run.seenAtMs.get(pair.first) ?? Number.POSITIVE_INFINITY) <= fromMs;
      const holding = run.holdings.get(key);
      const isMore = (counts.get(key) ?? 0) > (control.holdings.get(key)?.paths.length ?? 1);
      if (!hasStayed || !isMore || growing.has(key) || !run.tested.has(key) || pairs.has(pair.first))
        continue;
      const isUsual = control.samples.some((it) =>
        it.ownSiblings.some((own) => own.key === key && own.count >= count),
      );
      if (!isUsual)
        pairs.set(pair.first, { ...pair, kind: holding?.kind === 'candidate' ? 'ownLock' : 'duplicate' });
    }
  return [...pairs.values()];
}

/** A repetition has the same data, unless the control repeats its data too. Otherwise only the total can show it. */
function persistentPairs(
  { control, repeated }: Expectation,
  { lostReply, activities, ends }: RunRecord,
): readonly Pair[] {
  if (lostReply?.request.kind !== 'create-sequential' || lostReply.isRemoved) return [];
  const { request, session, later } = lostReply;
  const key = siblingsKey(request.kind, request.path);
  const usual = control.activities.get(key)?.count ?? 0;
  const same = later.slice(0, usual).find(({ checksum }) => checksum === request.checksum);
  const isEndless = [...repeated.values()].some(({ kind, path }) => siblingsKey(kind, path) === key);
  const isSurplus =
    usual > 0 &&
    !isEndless &&
    !ends.some(({ isRestarted }) => isRestarted) &&
    (activities.get(key)?.count ?? 0) > usual;
  const second = (control.repeatedData.has(key) ? undefined : same) ?? (isSurplus ? later[0] : undefined);
  return second === undefined ? [] : [{ kind: 'duplicate', session, first: request.path, last: second.path }];
}
