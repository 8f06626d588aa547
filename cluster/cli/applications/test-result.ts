/** The result of `muster test`, from which the text, the JSON, the JUnit file and the report are made. */

import type { EngineName } from '../../api/engine/engines.ts';
import type { CommandRound } from '../../features/practice/application-test/command-test.ts';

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
  readonly durationMs: number;
  readonly rounds: readonly ReportedRound[];
}

export const statusTexts = { passed: 'passed', failed: 'FAILED', notTested: 'not tested' } as const;

export function totalText({ rounds, isPassed }: TestResult): string {
  if (isPassed) return rounds.length === 1 ? 'The control passed.' : `All ${rounds.length} rounds passed.`;
  if (rounds[0]?.status === 'failed') return 'The control failed, so no fault was injected.';
  const count = (status: CommandRound['status']) => rounds.filter((round) => round.status === status).length;
  const untested = count('notTested') === 0 ? '' : `, ${count('notTested')} not tested`;
  return `${rounds.length} rounds: ${count('passed')} passed, ${count('failed')} failed${untested}.`;
}

/** The first finding, or else what came back or why the round was not tested. */
export const headlineOf = ({ findings, summary }: CommandRound): string =>
  String(findings[0]?.text ?? summary);
