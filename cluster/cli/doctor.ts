/** `doctor`: prints health findings with evidence and recommended actions, or a runbook page. */
import type { Command } from 'commander';
import type { EnsembleView, MemberView } from '../api/ensemble.ts';
import { firstAid } from '../api/first-aid.ts';
import { type Finding, membersOf } from '../api/health.ts';
import { reasonSentence } from '../api/health-words.ts';
import { pageNames, pageOf, suffersFrom } from '../api/runbook.ts';
import { ok } from '../base/result.ts';
import { spanText } from '../base/span-text.ts';
import { endWith, exitCodes, formatOf, printResult, usageFailure } from './outcome.ts';
import { type ReachOptions, withInstance, withReachOptions } from './reach.ts';
import { isPage, pageInLines, readPage, titleOf } from './runbook-pages.ts';
import { healthSentence } from './status.ts';
import { fittingTable, table } from './table.ts';

const help = `
Without a page: findings, worst first. Exit code 1 when something is wrong, 0 when all is well.
With a page: how such a trouble looks, why, what to check, what to do, what never to do.

Examples:
  $ muster doctor
  $ muster doctor full-disk
  $ muster doctor pages`;

export function addDoctorCommand(program: Command): void {
  withReachOptions(program.command('doctor'))
    .description('diagnose problems, or show a runbook page')
    .argument('[page]', 'runbook page name, or "pages" to list them')
    .addHelpText('after', help)
    .action((page: string | undefined, options: ReachOptions) =>
      page === undefined ? examine(options) : explain(page, options),
    );
}

function examine(options: ReachOptions): Promise<void> {
  return withInstance(options, async ({ ask }) => {
    const answer = await ask('ensemble.read', {});
    if (!answer.ok) return answer;
    const ensemble = answer.value;
    const { level, reasons } = ensemble.health;
    const { needsPerson } = ensemble.autopilot;
    const isWrong = level !== 'healthy' || reasons.some((finding) => suffersFrom(finding) !== 'nothing');
    const findings = reasons.map((finding) => findingFacts(finding, ensemble));
    printResult(formatOf(options), {
      human: report(ensemble, Date.now()),
      json: { healthy: !isWrong, level, findings, needsPerson, measured: ensemble.members.map(measured) },
    });
    if (isWrong) process.exitCode = exitCodes.refused;
    return ok(null);
  });
}

function explain(page: string, options: ReachOptions): void {
  const format = formatOf(options);
  if (page === 'pages') {
    const pages = pageNames.map((name) => ({ page: name, title: titleOf(readPage(name)) }));
    printResult(format, {
      human: table(pages.map(({ page: name, title }) => [name, title])),
      json: { pages },
    });
    return;
  }
  if (!isPage(page)) {
    endWith(usageFailure(`The runbook has no page "${page}".`, `Available pages: ${pageNames.join(', ')}.`), format);
    return;
  }
  const text = readPage(page);
  printResult(format, { human: pageInLines(text), json: { page, text } });
}

function findingFacts(finding: Finding, ensemble: EnsembleView) {
  const { kind, sinceMs, ...evidence } = finding;
  return {
    kind,
    what: reasonSentence(finding),
    members: membersOf(finding),
    suffers: suffersFrom(finding),
    sinceMs,
    evidence: { ...evidence, details: details(finding, ensemble) },
    todo: firstAid(finding, ensemble.health),
    page: pageOf(finding),
  };
}

function report(ensemble: EnsembleView, nowMs: number): string {
  const { health, autopilot } = ensemble;
  const findings = health.reasons.flatMap((finding) => [...findingLines(finding, { ensemble, nowMs }), '']);
  const needs = autopilot.needsPerson.flatMap(({ what, todo, page }) => [
    `Autopilot needs an operator: ${what}`,
    `  do     ${todo}`,
    `  runbook  muster doctor ${page}`,
    '',
  ]);
  const heading = [
    'member',
    'role',
    'applied',
    'behind',
    'fsync p99',
    'clock',
    'waiting',
    'slowest',
    'hears',
  ];
  return [
    healthSentence(health),
    '',
    ...findings,
    ...needs,
    fittingTable([heading, ...ensemble.members.map((member) => measuredRow(member))], ['waiting', 'clock']),
  ].join('\n');
}

function findingLines(
  finding: Finding,
  { ensemble, nowMs }: { readonly ensemble: EnsembleView; readonly nowMs: number },
): readonly string[] {
  const text = reasonSentence(finding);
  const since = `${new Date(finding.sinceMs).toLocaleTimeString('en-GB')}, for ${spanText(nowMs - finding.sinceMs)}`;
  return [
    `${String(text).charAt(0).toUpperCase()}${String(text).slice(1)}`,
    `  since  ${since}`,
    ...details(finding, ensemble).map((line, at) => `  ${at === 0 ? 'details' : '       '}  ${line}`),
    `  action   ${firstAid(finding, ensemble.health)}`,
    `  runbook  muster doctor ${pageOf(finding)}`,
  ];
}

function details(finding: Finding, { members }: EnsembleView): readonly string[] {
  const [id] = membersOf(finding);
  const member = members.find((one) => one.id === id);
  if ('words' in finding) {
    const words = finding.words === null ? [] : [`last output: ${finding.words}`];
    return member === undefined ? words : [...words, `log file: ${member.logFile}`];
  }
  switch (finding.kind) {
    case 'overload':
      return finding.clients.map(
        ({ client, session, perSecond }) =>
          `${client} (session ${session}) sends ${perSecond} of ${finding.perSecond} requests per second`,
      );
    case 'diskTrouble':
    case 'slowDisk':
      return member === undefined ? [] : [`data directory: ${member.dataFolder}`];
    default:
      return [];
  }
}

/** `report` is null if the member is not up or has not reported. `hears` lists peers seen in the last 2 s. */
function measured({ id, process, report: known, reportedAtMs }: MemberView) {
  if (process.kind !== 'up' || known === null || reportedAtMs === null) return { member: id, report: null };
  const { role, applied, commit, fsyncP99Ms, unanswered, latencyP99Ms, links, wallMs } = known;
  const hears = links
    .filter(({ heardMsAgo }) => heardMsAgo !== null && heardMsAgo < 2_000)
    .map((link) => link.id);
  const clockOffsetMs = wallMs - reportedAtMs;
  return {
    member: id,
    report: {
      role,
      applied,
      behind: commit - applied,
      fsyncP99Ms,
      clockOffsetMs,
      waiting: unanswered,
      latencyP99Ms,
      hears,
    },
  };
}

function measuredRow(member: MemberView): readonly string[] {
  const { report: known } = measured(member);
  if (known === null) return [String(member.id), member.process.kind];
  const duration = (ms: number | null): string =>
    ms === null ? '-' : `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;
  return [
    String(member.id),
    known.role,
    String(known.applied),
    String(known.behind),
    duration(known.fsyncP99Ms),
    duration(known.clockOffsetMs),
    String(known.waiting),
    duration(known.latencyP99Ms),
    known.hears.join(',') || '-',
  ];
}
