/** Describes what a pass does not cover, because the requests and watches that Muster has seen cannot decide it. */

import { durationText } from '#base/duration-text.ts';
import { generalize } from '#base/path-pattern.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { siblingsKey } from '../../client-history/recovery-rules.ts';
import { shortList } from '../../client-history/session-text.ts';
import { shortPath } from './evidence.ts';
import { type Expectation, recreatesContainer } from './expectation.ts';
import { observationMs } from './loops.ts';
import { namedRequest } from './period.ts';
import { randomLoops, unpacedLoops } from './rates.ts';
import type { Activity, RunRecord } from './run-record.ts';
import { tallyControl } from './tally.ts';
import { hasAllUses, usesMax } from './uses.ts';

const naming = (text: (items: { paths: DisplayText }) => DisplayText, paths: readonly string[]) =>
  paths.length === 0 ? [] : [text({ paths: shortList([...new Set(paths)].map(shortPath)) })];

const namingRequests = (
  text: (items: { requests: DisplayText }) => DisplayText,
  requests: readonly Pick<Activity, 'kind' | 'path'>[],
) =>
  requests.length === 0 ? [] : [text({ requests: shortList(requests.map((it) => namedRequest(it).text)) })];

/** `evidence` is what the user's commands have shown. */
export function controlSummary(expectation: Expectation, evidence: readonly DisplayText[]): DisplayText {
  const items = joinText([...tallyControl(expectation), ...evidence], ', ');
  return joinText([messages.observed({ items }), ...controlGaps(expectation)], ' ');
}

/** These sentences apply to every round of the test. */
function controlGaps(expectation: Expectation): readonly DisplayText[] {
  const { holdings, trial, isFinished, observedMs } = expectation;
  if (isFinished) return [];
  const counted = new Set(trial.reactions.map(({ path }) => generalize(path)));
  const watched = [...holdings.values()].flatMap(({ watch, paths }) => (watch === null ? [] : paths));
  return [
    messages.slowLoops({ duration: durationText(observedMs) }),
    ...namingRequests(messages.rareRequests, rareRequests(expectation)),
    ...namingRequests(messages.unpacedLoops, unpacedLoops(expectation)),
    ...namingRequests(messages.randomLoops, randomLoops(expectation)),
    ...naming(messages.unusedWatches, trial.unusedWatches),
    ...naming(
      messages.uncountedCallbacks,
      watched.filter((path) => !counted.has(generalize(path))),
    ),
  ];
}

/** The requests that the application has sent long after its start, but not as a loop. The watches are compared by themselves. */
function rareRequests({ control, repeated, start }: Expectation): readonly Activity[] {
  const lateMs = (control.state.connectedAtMs ?? 0) + start.durationMs + observationMs;
  const isExempt = recreatesContainer(control);
  return [...control.activities].flatMap(([key, activity]) => {
    const { kind, siblings, occurrences } = activity;
    const isLoop = repeated.has(key) || repeated.has(siblings);
    const isRare = key !== siblings && !isLoop && Number(occurrences.at(-1)) > lateMs;
    return isRare && control.tested.has(key) && !/watch/i.test(kind) && !isExempt(activity) ? activity : [];
  });
}

export function roundGaps({ control, trial }: Expectation, run: RunRecord): readonly DisplayText[] {
  const isWatched = (path: string) =>
    run.state.present.get(siblingsKey('data', path))?.some((it) => generalize(it) === generalize(path));
  return [
    ...naming(
      messages.lostUnusedWatches,
      trial.unusedWatches.filter((path) => !isWatched(path)),
    ),
    ...([control, run].every(hasAllUses) ? [] : [messages.tooManyPaths({ count: usesMax })]),
  ];
}
