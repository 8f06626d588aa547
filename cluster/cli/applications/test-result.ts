/** The result of `muster test`, from which the text, the JSON, the JUnit file and the report are made. */

import { isDeepStrictEqual } from 'node:util';
import type { EngineName } from '#api/engine/engines.ts';
import type { TestFinding } from '#api/faults/application-tests.ts';
import { durationText } from '#base/duration-text.ts';
import { withoutSecrets } from '#base/without-secrets.ts';
import type { CommandRound } from '#features/practice/application-test/round-result.ts';
import { shortPath } from '#features/practice/application-test/rules/evidence.ts';
import { placeRoundsMax } from '#features/practice/application-test/rules/rounds.ts';
import { type DisplayText, uniqueTexts } from '#i18n/message.ts';
import { countText } from '../shared/count-text.ts';
import { cliMessage, stored } from '../shared/wording.ts';

export interface ReportedRound extends CommandRound {
  /** The command line that runs this round again. */
  readonly repeat: string;
}

export interface TestResult {
  readonly isPassed: boolean;
  readonly command: readonly string[];
  readonly engine: EngineName;
  readonly instances: number;
  /** Null if the application has opened no session. */
  readonly sessionTimeoutMs: number | null;
  /** The timeout that the application has asked for, or the granted one if that is longer. */
  readonly requestedSessionTimeoutMs: number | null;
  readonly durationMs: number;
  readonly rounds: readonly ReportedRound[];
  /** The lost replies that exceed the limit, with the names by which `--only` runs them. */
  readonly leftOut: readonly { readonly name: string; readonly request: string; readonly path: string }[];
  /** The values of `--accept` whose finding has not occurred. */
  readonly unusedAcceptances: readonly string[];
}

/** The command line and the application's output can have a password, and the files of a CI job are passed on. */
export const shareableResult = (result: TestResult): TestResult =>
  withoutSecrets(result, ['engine', 'name', 'status', 'kind', 'state', 'paths', 'outputFile']);

const statusTexts = {
  passed: 'passed',
  failed: 'FAILED',
  notTested: 'not tested',
  skipped: 'skipped',
} as const;

export const runsText = ({ runs: { total, withStatus } }: CommandRound): string =>
  total > 1 ? ` in ${withStatus} of ${total}` : '';

export const statusText = (round: CommandRound): string => statusTexts[round.status] + runsText(round);

export function totalText(result: TestResult): string {
  const { rounds, leftOut } = result;
  if (rounds[0]?.status === 'failed')
    return rounds.slice(1).some(({ durationMs }) => durationMs > 0)
      ? 'A longer control failed, so the application also fails without a fault.'
      : 'The control failed, so no fault was injected.';
  const rest =
    leftOut.length === 0 ? '' : ` The test left out ${countText(leftOut.length, 'further request')}.`;
  return countsText(result) + rest;
}

function countsText({ rounds, isPassed }: TestResult): string {
  const count = (status: CommandRound['status']) => rounds.filter((round) => round.status === status).length;
  const acceptances = rounds.flatMap((round) => round.accepted).length;
  const accepted = acceptances === 0 ? '' : `, with ${countText(acceptances, 'accepted finding')}`;
  if (isPassed && count('skipped') === 0)
    return rounds.length === 1 ? 'The control passed.' : `All ${rounds.length} rounds passed${accepted}.`;
  const others = (['notTested', 'skipped'] as const).map((it) =>
    count(it) === 0 ? '' : `, ${count(it)} ${statusTexts[it]}`,
  );
  return `${countText(rounds.length, 'round')}: ${count('passed')} passed, ${count('failed')} failed${others.join('')}${accepted}.`;
}

/** The first finding, or else what came back or why the round was not tested. */
export function headlineOf({ findings, accepted, summary, status }: CommandRound): DisplayText {
  if (status === 'passed' && accepted[0] !== undefined) return cliMessage`Accepted: ${accepted[0].text}`;
  return findings[0]?.text ?? summary;
}

/** A round that was never started has nothing to add to its row. */
export const hasDetails = ({ status, accepted, durationMs }: CommandRound): boolean =>
  (status === 'failed' || status === 'notTested' || accepted.length > 0) && durationMs > 0;

/** What the reader should know, although it fails no round. */
export function notesOf(result: TestResult): readonly DisplayText[] {
  const { rounds, unusedAcceptances, leftOut, sessionTimeoutMs, requestedSessionTimeoutMs } = result;
  const [granted, requested] = [sessionTimeoutMs ?? 0, requestedSessionTimeoutMs ?? 0];
  const requests = leftOut.map(({ request, path }) => `${request} on ${shortPath(path)}`);
  return [
    ...(requested > granted
      ? [
          `The application asked for a session timeout of ${stored(durationText(requested))}, and was granted ${stored(durationText(granted))}.`,
        ]
      : []),
    ...(leftOut.length === 0
      ? []
      : [
          `A test loses replies in at most ${placeRoundsMax} further places, so it left out ${requests.join(', ')}. --only "lose-*@*" runs every place.`,
        ]),
    ...uniqueTexts(rounds.flatMap(({ warnings }) => warnings)),
    ...unusedAcceptances.map(
      (it) => `The accepted finding ${it} no longer occurs. Remove its --accept, unless it is a race.`,
    ),
  ];
}

export function shownOutput({ findings, output }: CommandRound) {
  const atFailure = findings.find((it) => it.output !== undefined)?.output;
  return atFailure === undefined
    ? { title: 'Last output', lines: output }
    : { title: 'Output when the invariant failed', lines: atFailure };
}

/** The findings of a round often share their requests, which are then shown with the first of them. */
export const shownFindings = ({ findings }: CommandRound): readonly TestFinding[] =>
  findings.map((finding, index) =>
    findings.slice(0, index).some((it) => isDeepStrictEqual(it.requests, finding.requests))
      ? { ...finding, requests: undefined }
      : finding,
  );
