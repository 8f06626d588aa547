/** Checks what must be true of every debrief, and that the score separates care from luck. */

import { commands } from '#api/commands.ts';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn, unsafeKind } from '#api/drills/drills.ts';
import { incidentCause } from '#api/drills/incident-causes.ts';
import { withMemberNoun } from '#api/engine/member-noun.ts';
import { escapePattern } from '#base/escape-pattern.ts';
import type { Drill } from '#drills/drill-file.ts';
import { durationMs } from '#drills/duration.ts';
import { renderMarkdownReport } from '#drills/report/markdown-report.ts';

export const carelessScoreMax = 70;
export const carefulScoreMin = 90;

const identifiers = [...Object.keys(commands), ...incidentCause.options, ...unsafeKind.options].filter(
  (name) => /[.A-Z]/.test(name),
);
const rawText = new RegExp(
  String.raw`\b(?:${identifiers.map(escapePattern).join('|')}|shell\.[a-z]\w+|undefined|null|NaN)\b|\$[a-z]\w*|\{\w+\}`,
  'g',
);

/** The names of commands, causes and variables that a text shows in place of words. */
export function rawIdentifiers(text: string): readonly string[] {
  return [...new Set(text.match(rawText))];
}

/** `drill` is the incident of the run. */
export function findDebriefProblems(drill: Drill, report: DrillReport): readonly string[] {
  const early = report.evidence.filter(({ atMs, excerpt }, index) => {
    const item = drill.evidence[index];
    const isOfMember = item !== undefined && 'log' in item && item.log.member !== undefined;
    const cause = report.injected.find(
      ({ decoy, members }) => isOfMember && !decoy && members.some((id) => excerpt?.startsWith(`[${id}]`)),
    );
    return atMs !== null && Math.ceil(atMs) < Math.floor(cause?.atMs ?? 0);
  });
  // Excerpts are quoted from the servers.
  const own = {
    ...report,
    commands: [],
    evidence: report.evidence.map((item) => ({ ...item, excerpt: null })),
  };
  const text = (['en', 'zh'] as const).map((language) => renderMarkdownReport(own, [], language)).join();
  return [
    ...early.map((item) => `Evidence is dated before its cause: ${textIn(item.text, 'en')}`),
    ...rawIdentifiers(text).map((name) => `The debrief shows the identifier ${name}.`),
    ...text
      .split('\n')
      .flatMap((line) =>
        withMemberNoun(line, report.engine) === line ? [] : `The debrief calls a server a member: ${line}`,
      ),
    ...(report.par.recoverMs < durationMs(drill.limit) ? [] : ['Par is not below the time limit.']),
  ];
}

export function findScoreProblems(
  { kind, drill }: { readonly kind: string; readonly drill: Drill },
  { score, skippedPrecautions = [], endState, mistakes = [] }: DrillReport,
): readonly string[] {
  if (kind === 'wrong') return [];
  const skipped = skippedPrecautions
    .map((precaution) => precaution.kind)
    .sort()
    .join(', ');
  const expected =
    kind === 'careless'
      ? [...new Set(drill.precautions.map((precaution) => precaution.kind))].sort().join(', ')
      : '';
  const isDisruptive = score.parts.some(({ reasons }) =>
    reasons.some((reason) => reason.kind === 'elections' || reason.kind === 'expiredSessions'),
  );
  return [
    ...mistakes.map(({ sentence }) => `A safe repair was blamed: ${textIn(sentence, 'en')}`),
    ...(endState?.harm ?? []).map(({ what }) => `Lasting harm: ${textIn(what, 'en')}`),
    ...(endState?.unknown ?? []).map((text) => `Not checked: ${textIn(text, 'en')}`),
    ...(endState?.needlessChanges ?? []).map((text) => `Needless change: ${textIn(text, 'en')}`),
    ...(isDisruptive ? ['A safe repair was charged for an election or an expired session.'] : []),
    ...(skipped === expected ? [] : [`The skipped precautions are [${skipped}], but must be [${expected}].`]),
    ...(kind === 'careless' && score.total > carelessScoreMax
      ? [`The run must score at most ${carelessScoreMax}.`]
      : []),
    ...(kind === 'careful' && score.total < carefulScoreMin
      ? [`The run must score at least ${carefulScoreMin}.`]
      : []),
  ];
}
