/** Prints the findings and metrics of a running ensemble or a remote cluster. */

import { join } from 'node:path';
import { helpPrices } from '#api/drills/drills.ts';
import { engineTerms } from '#api/engine/engine-terms.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { unreportedFields } from '#api/engine/unreported-fields.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { memberLag } from '#api/ensemble/lag.ts';
import { findingTodo } from '#api/findings/advice.ts';
import { findingImpact, findingText, membersOf, runbookPageOf } from '#api/findings/findings.ts';
import type { Finding } from '#api/findings/health.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import type { RemoteStatus } from '#api/remote/remote-status.ts';
import { durationText } from '#base/duration-text.ts';
import { fail, ok } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { asTitle } from '#i18n/message.ts';
import { markAssisted, reportAssistance } from '../shared/drill-assistance.ts';
import { type TargetOptions, withTarget } from '../shared/instance-connection.ts';
import type { CliFailure } from '../shared/outcome.ts';
import { exitCodes, formatOf, printLine, printResult } from '../shared/outcome.ts';
import { fitTable } from '../shared/table.ts';
import { cliMessage, muster, shown } from '../shared/wording.ts';
import type { PlanChoices } from './doctor-evidence.ts';
import { nextStepLines, readNextStep, stepJson } from './next-step.ts';
import { type ClientState, healthSentence, readClientState } from './status.ts';
import { remoteHealthSentence, serverTable } from './status-remote.ts';

const withheld: CliFailure = {
  exit: exitCodes.refused,
  code: 'unassisted',
  what: 'Findings are withheld in an unassisted drill.',
  meaning: cliMessage`The runbook is still available: \`muster runbook\`.`,
  todo: cliMessage`Run \`muster drill doctor\` to see them for ${helpPrices(true).doctor} points.`,
  facts: {},
};

export function printFindings(options: TargetOptions & Pick<PlanChoices, 'confirm'>): Promise<void> {
  return withTarget(options, async ({ instance, send, connection }) => {
    if (connection !== null) {
      await reportAssistance([]);
      const status = await send('remote.read', {});
      if (!status.ok) return status;
      const result = remoteFindings(status.value);
      printResult(formatOf(options), {
        human: `${result.human}\n\n${filesNotChecked()}`,
        json: { ...result.json, filesChecked: false },
      });
      if (result.hasProblems) process.exitCode = exitCodes.refused;
      return ok(null);
    }
    const next = await readNextStep(send, options);
    if (!next.ok) return next;
    const response = await send('ensemble.read', {});
    if (!response.ok) return response;
    const ensemble = response.value;
    // A wait may have ended between the two requests.
    const step = next.value?.calls.length === 0 && ensemble.health.level === 'healthy' ? null : next.value;
    if (ensemble.unassisted) return fail(withheld);
    const clients = await readClientState(send);
    if (!clients.ok) return clients;
    const { level, reasons } = ensemble.health;
    const { needsPerson } = ensemble.autopilot;
    const hasProblems =
      level !== 'healthy' || step !== null || reasons.some((finding) => findingImpact(finding) !== 'nothing');
    const findings = reasons.map((finding) => findingJson(finding, ensemble, step));
    const evidence = ensemble.engine === 'zookeeper' ? await import('./doctor-evidence.ts') : null;
    const marked = evidence === null ? ok(null) : await markAssisted({ instance, send });
    if (!marked.ok) return marked;
    const diagnosis = await evidence?.diagnoseServers(ensemble, options.confirm);
    if (diagnosis?.ok === false) return diagnosis;
    const causes = diagnosis?.value.causes;
    printResult(formatOf(options), {
      human: doctorText(ensemble, Date.now(), { step, ...clients.value }),
      json: {
        healthy: !hasProblems,
        level,
        nextStep: step && stepJson(step),
        clientsFailing: clients.value.areClientsFailing,
        findings,
        needsPerson,
        causes,
        plan: diagnosis?.value.plan,
        measured: ensemble.members.map((member) => memberMetrics(member, ensemble.engine)),
      },
    });
    // A healthy ensemble may have refused a request a moment ago, which is worth showing but is no problem of its own.
    if (formatOf(options) === 'human' && diagnosis !== undefined) {
      const { causesText } = await import('./diagnosis-text.ts');
      // The plan is for servers that Muster does not run, and would be a second answer beside the next step.
      const plan = step === null || options.confirm !== undefined ? diagnosis.value.plan : null;
      for (const text of causesText({ ...diagnosis.value, plan }, { showsAll: true })) printLine(`\n${text}`);
    }
    if (hasProblems) process.exitCode = exitCodes.refused;
    return ok(null);
  });
}

const filesNotChecked = () =>
  `The servers’ files were not checked. Before a restart, add --hosts, or run \`${muster()} doctor ssh://HOST...\` with every server.`;
const diagnosisHint = () => `For a diagnosis, run \`${muster()} diagnose ssh://HOST...\` with every server.`;

/** A single poll does not show when a problem began, so the text omits that. */
export function remoteFindings(status: RemoteStatus) {
  const { health, findings, servers } = status;
  // A connection that names only some of the servers is unconfirmed, but that alone is no problem.
  const hasProblems =
    !['healthy', 'unverified'].includes(health.level) || findings.some(({ impact }) => impact !== 'nothing');
  const lines = findings.flatMap(({ what, todo, page }) => [shown(what), ...adviceLines(todo, page), '']);
  return {
    hasProblems,
    human: [
      remoteHealthSentence(health),
      '',
      ...lines,
      ...(hasProblems ? [diagnosisHint(), ''] : []),
      serverTable(status),
    ].join('\n'),
    json: {
      healthy: !hasProblems && health.level === 'healthy',
      level: health.level,
      voters: { working: health.working, total: health.total, tolerance: health.tolerance },
      findings: findings.map(({ member, impact, ...finding }) => ({
        ...finding,
        members: member === null ? [] : [member],
        suffers: impact,
      })),
      servers,
    },
  };
}

function adviceLines(todo: DisplayText, page: string | null): readonly string[] {
  return [`  action   ${shown(todo)}`, ...(page === null ? [] : [`  runbook  ${muster()} runbook ${page}`])];
}

function findingJson(finding: Finding, ensemble: EnsembleView, step: NextStep | null) {
  const { kind, sinceMs, ...evidence } = finding;
  return {
    kind,
    what: findingText(finding, ensemble.engine),
    members: membersOf(finding),
    suffers: findingImpact(finding),
    sinceMs,
    evidence: { ...evidence, details: details(finding, ensemble) },
    todo: findingTodo(finding, ensemble, step),
    page: runbookPageOf(finding, ensemble.engine),
  };
}

export function doctorText(
  ensemble: EnsembleView,
  nowMs: number,
  { step = null, ...clients }: Partial<ClientState> & { readonly step?: NextStep | null } = {},
): string {
  const { health, autopilot } = ensemble;
  const findings = health.reasons.flatMap((finding) => [
    ...findingLines(finding, { ensemble, nowMs, step }),
    '',
  ]);
  const escalations = autopilot.needsPerson.flatMap(({ what, todo, page }) => [
    `Autopilot needs an operator: ${shown(what)}`,
    ...adviceLines(todo, page),
    '',
  ]);
  const heading = [
    'member',
    'role',
    engineTerms[ensemble.engine].position,
    'lag',
    'fsync p99',
    'clock',
    'pending',
    'latency p99',
    'peers',
  ];
  return [
    healthSentence(health, clients),
    '',
    ...(step === null ? [] : [...nextStepLines(step), '']),
    ...findings,
    ...escalations,
    fitTable(
      [heading, ...ensemble.members.map((member) => metricsRow(member, ensemble))],
      ['pending', 'clock'],
    ),
  ].join('\n');
}

function findingLines(
  finding: Finding,
  {
    ensemble,
    nowMs,
    step,
  }: { readonly ensemble: EnsembleView; readonly nowMs: number; readonly step: NextStep | null },
): readonly string[] {
  const since = `${new Date(finding.sinceMs).toLocaleTimeString('en-GB')}, for ${shown(durationText(nowMs - finding.sinceMs))}`;
  return [
    shown(asTitle(findingText(finding, ensemble.engine))),
    `  since    ${since}`,
    ...details(finding, ensemble).map((line, index) => `  ${index === 0 ? 'details' : '       '}  ${line}`),
    ...adviceLines(findingTodo(finding, ensemble, step), runbookPageOf(finding, ensemble.engine)),
  ];
}

function details(finding: Finding, { members }: EnsembleView): readonly string[] {
  const [id] = membersOf(finding);
  const member = members.find((candidate) => candidate.id === id);
  if ('lastOutput' in finding) {
    const lastOutput = finding.lastOutput === null ? [] : [`last output: ${shown(finding.lastOutput)}`];
    const configured = finding.kind === 'directoryRefused' ? finding.configured : undefined;
    return [
      ...(configured === undefined
        ? []
        : [`configuration: line ${configured.line} of \`${configured.file}\``]),
      ...lastOutput,
      ...(member === undefined ? [] : [`log file: ${member.logFile}`]),
    ];
  }
  switch (finding.kind) {
    case 'memberStandalone':
    case 'serverListDiffers':
    case 'clientsRefused':
      return member === undefined ? [] : [`configuration: ${join(member.dataFolder, '../conf/zoo.cfg')}`];
    case 'overload':
      return finding.clients.map(
        ({ client, session, perSecond }) =>
          `${client} (session ${session}) sends ${perSecond} of ${finding.perSecond} requests per second`,
      );
    case 'diskError':
    case 'slowDisk':
      return member === undefined ? [] : [`data directory: ${member.dataFolder}`];
    default:
      return [];
  }
}

/** `report` is null if the member is not up or has not reported. `hears` lists peers seen in the last 2 s. */
function memberMetrics({ id, process, report: latest, reportedAtMs }: MemberView, engine: EngineName) {
  if (process.kind !== 'up' || latest === null || reportedAtMs === null) return { member: id, report: null };
  const { role, applied, commit, fsyncP99Ms, unanswered, latencyP99Ms, links, wallMs } = latest;
  const hears = links
    .filter(({ heardMsAgo }) => heardMsAgo !== null && heardMsAgo < 2_000)
    .map((link) => link.id);
  const clockOffsetMs = unreportedFields(engine).has('wallMs') ? null : wallMs - reportedAtMs;
  return {
    member: id,
    report: {
      role,
      applied,
      behind: engineTerms[engine].hasCommitIndex ? commit - applied : null,
      fsyncP99Ms,
      clockOffsetMs,
      waiting: unanswered,
      latencyP99Ms,
      hears,
    },
  };
}

function metricsRow(member: MemberView, ensemble: EnsembleView): readonly string[] {
  const { engine } = ensemble;
  const lag = memberLag(member.id, ensemble);
  const { report: latest } = memberMetrics(member, engine);
  const terms = engineTerms[engine];
  if (latest === null) return [String(member.id), member.process.kind];
  const duration = (ms: number | null): string =>
    ms === null ? '-' : `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;
  return [
    String(member.id),
    terms.roleOf(member) ?? latest.role,
    terms.formatPosition(latest.applied),
    lag === null ? '-' : `${lag.isLowerBound ? 'at least ' : ''}${lag.count}`,
    duration(latest.fsyncP99Ms),
    duration(latest.clockOffsetMs),
    String(latest.waiting),
    duration(latest.latencyP99Ms),
    latest.hears.join(',') || '-',
  ];
}
