/** Finds the requests that keep failing after a fault. A single error, such as NodeExists, is a part of many recoveries. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { durationText } from '#base/duration-text.ts';
import { sequenceOf } from '#base/lock-recipes.ts';
import { resultName } from '#base/request-kinds.ts';
import { isWriteKind } from '#engine/observation/traced-requests.ts';
import { joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { reactionMs } from '../../client-history/recovery-rules.ts';
import { type Expectation, longestPeriodMs } from './expectation.ts';
import { exactKey, similarKeys } from './keys.ts';
import { type Loop, observationMs } from './loops.ts';
import {
  instancesText,
  moreOfKind,
  namedRequest,
  type Period,
  pathsOf,
  pauseAllowedMs,
  sum,
} from './period.ts';
import type { Failure, RunRecord } from './run-record.ts';

/** An error persists once it has occurred this often, over at least `observationMs`. */
const occurrencesMin = 3;

/** A failure with its occurrences since the last disturbance. There is at least one. */
export interface Failing extends Failure {
  readonly path: string;
}

/** Returns the errors that the application has not had without a fault, and whether another may still persist. */
export function findPersistentErrors(expectation: Expectation, run: RunRecord, { toMs }: Period) {
  const recurring = [...run.failures.values()]
    .flatMap((failure) => sinceDisturbance(failure, run))
    .filter(({ sent }) => {
      const longestMs = sent.reduce(
        (most, { atMs }, index) => Math.max(most, atMs - (sent[index - 1]?.atMs ?? atMs)),
        longestPeriodMs(expectation),
      );
      return toMs - Number(sent.at(-1)?.atMs) <= Math.max(reactionMs, 2 * longestMs);
    })
    .filter((failure) => !isUsual(failure, expectation, run));
  const persistent = recurring.filter(
    (it) => it.sent.length >= occurrencesMin && spanMs(it) >= observationMs,
  );
  return { persistent, isPending: recurring.length > persistent.length };
}

/** The error that a loop of the control now gets in place of its answers. Null if the loop sends nothing. */
export function failedLoop(
  { key, siblings, periodMs }: Loop & { readonly key: string },
  run: RunRecord,
  { toMs, known }: Pick<Period, 'toMs'> & Pick<Expectation, 'known'>,
): Failing | null {
  const keys = similarKeys(key);
  const isOwn = (failure: Failure, path: string) => {
    const own = key === siblings ? failure.siblings : exactKey(failure.kind, path);
    return similarKeys(own, { wasInUse: known.has(own) }).some((it) => keys.includes(it));
  };
  const failing = [...run.failures.values()].flatMap((failure) =>
    sinceDisturbance({ ...failure, sent: failure.sent.filter(({ path }) => isOwn(failure, path)) }, run),
  );
  const continues = ({ sent }: Failing) =>
    sent.length > 1 && toMs - Number(sent.at(-1)?.atMs) <= pauseAllowedMs(periodMs);
  return failing.find(continues) ?? null;
}

export function failureFinding(
  kind: 'activity' | 'error',
  [first, ...others]: readonly [Failing, ...Failing[]],
  run: RunRecord,
): TestFinding {
  const text = messages.keepsFailing({
    request: namedRequest(first).text,
    error: resultName(first.error),
    count: sum(first.sent.map(({ count }) => count)),
    duration: durationText(spanMs(first)),
  });
  const owners = instancesText(
    run,
    first.sent.map(({ session }) => session),
  );
  return {
    kind,
    text: joinText([text, ...owners, ...moreOfKind(others)], ' '),
    advice: kind === 'error' ? messages.newErrorAdvice : messages.failingLoopAdvice,
    paths: pathsOf([first, ...others]),
  };
}

function sinceDisturbance(failure: Failure, { state }: RunRecord): readonly Failing[] {
  const sent = failure.sent.filter(({ atMs }) => atMs >= state.disturbedAtMs);
  const last = sent.at(-1);
  return last === undefined ? [] : [{ ...failure, sent, path: namedRequest({ ...failure, ...last }).path }];
}

const spanMs = ({ sent }: Failure): number => Number(sent.at(-1)?.atMs) - Number(sent[0]?.atMs);

function isUsual(
  { kind, siblings, error, sent }: Failing,
  { control, known }: Expectation,
  run: RunRecord,
): boolean {
  const keys = similarKeys(siblings, { wasInUse: known.has(siblings) });
  const isSamePlace = (other: string) => similarKeys(other).some((key) => keys.includes(key));
  if ([...control.failures.values()].some((it) => it.error === error && isSamePlace(it.siblings)))
    return true;
  if (Number(run.failures.get(`${error} ${siblings}`)?.sent[0]?.atMs) < (run.state.faultAtMs ?? 0))
    return true;
  // Whether the server removes an empty container between two creates is a matter of timing.
  if (error === 'noNode' && kind.startsWith('create') && control.firstRequests.has('create-container'))
    return true;
  // Timing also decides whether the predecessor in a queue still exists.
  if (error === 'noNode' && !isWriteKind(kind) && sent.every(({ path }) => sequenceOf(path) !== null))
    return true;
  // Several writers can conflict at any time. That is harmless if each of them also has successful writes.
  const succeeds = (session: string) =>
    (run.activities.get(siblings)?.bySession.get(session)?.at(-1) ?? 0) > Number(sent[0]?.atMs);
  return (
    (control.activities.get(siblings)?.bySession.size ?? 0) > 1 &&
    sent.every(({ session }) => succeeds(session))
  );
}
