/** Turns the evidence into the diagnosis that users see. */

import { pageOfCause } from '../../../api/outage-causes.ts';
import type {
  AdviceStep,
  DiagnosedCause,
  EvidenceLine,
  OutageDiagnosis,
} from '../../../api/outage-diagnosis.ts';
import { escapeControls } from '../../../base/command-text.ts';
import type { DisplayText } from '../../../i18n/message.ts';
import {
  diagnosisMessages as messages,
  diagnosisSteps as texts,
  diagnosisTitles as titles,
} from '../../../i18n/messages/diagnosis.en.ts';
import { type Evidence, evidenceLimits } from '../input/evidence.ts';
import { deviatingServers } from '../rules/deductions.ts';
import { findRisks } from '../rules/risks.ts';
import { rules } from '../rules/rules.ts';
import { dataPath, step, surveyCommand } from '../rules/steps.ts';
import { assembleEnsemble, type Ensemble } from '../servers/ensemble.ts';
import { documentsOf, hasStopped, hostOf, isServing } from '../servers/queries.ts';
import { summarizeActivity } from './activity.ts';
import { findCauses, type RankedFinding } from './findings.ts';
import { displayed, mergeLogs, serverHistories } from './merged-log.ts';
import { serverText } from './names.ts';

const causesMax = 50;
const evidenceLinesMax = 10;
const lineLengthMax = 500;

export function analyze(evidence: Evidence): OutageDiagnosis {
  const ensemble = assembleEnsemble(evidence);
  // Lists that differ without harm are a risk, and not a cause that has ended.
  const isRisk = ({ cause, isActive }: RankedFinding) =>
    cause === 'serverListsDiffer' && !isActive && deviatingServers(ensemble).length > 0;
  const findings = findCauses(ensemble)
    .filter((finding) => !isRisk(finding))
    .slice(0, causesMax);
  const causes = findings.map((finding) => describeCause(finding, ensemble));
  const [first] = causes;
  const verdict = first?.state ?? 'unknown';
  // These can have a deeper cause on the servers whose logs are missing.
  const isExplained =
    verdict === 'active' &&
    !['noQuorum', 'unexplainedError', 'clientCannotConnect'].includes(first?.cause ?? '');
  const isListed = (risk: string) =>
    risk === 'differentLists' && causes.some(({ cause }) => cause === 'serverListsDiffer');
  const quotedFiles = new Set(findings.flatMap(({ entries }) => entries.map(({ file }) => file)));
  const omission = messages.tooManyParticipants({ limit: evidenceLimits.participants });
  return {
    verdict,
    summary: summarize(first, { ensemble, evidence }),
    causes,
    risks: findRisks(ensemble).flatMap((risk) =>
      isListed(risk.risk) ? [] : [{ ...risk, evidence: shownLines(risk.evidence) }],
    ),
    activity: summarizeActivity(ensemble),
    missing: isExplained ? [] : missingEvidence(ensemble),
    servers: serverHistories(ensemble),
    inputs: evidence.inputs.map(({ file, kinds }) => ({ file: escapeControls(file), kinds })),
    // The output of a start script is recognized only by the error in it.
    unrecognized: [
      ...evidence.unrecognized,
      ...ensemble.omittedFiles.map((file) => ({ file, reason: omission })),
    ]
      .filter(({ file, reason }) => reason !== messages.otherText || !quotedFiles.has(file))
      .map(({ file, reason }) => ({ file: escapeControls(file), reason })),
    hosts: hostNames(ensemble),
    log: mergeLogs(ensemble, causes),
  };
}

function describeCause(finding: RankedFinding, ensemble: Ensemble): DiagnosedCause {
  const { cause, variant, server, member, values, entries, isActive, consequenceOf } = finding;
  const rule = rules[cause];
  const since = entries[0]?.at ?? null;
  const lastAt = entries.at(-1)?.at ?? null;
  // A quorum elsewhere must have been serving at the last failure, not only at the first.
  const situation = {
    ensemble,
    server: server?.isServer ? server : undefined,
    client: finding.scope === 'client' ? server : undefined,
    member,
    values,
    since: lastAt,
  };
  return {
    cause,
    state: isActive ? 'active' : 'resolved',
    member,
    title: titles[cause],
    what: (variant.what ?? rule.what)({ server: nameOf(finding) }),
    evidence: shownLines(finding.evidence),
    consequenceOf,
    firstAt: since,
    lastAt,
    steps: isActive ? [...(variant.steps ?? rule.steps)(situation)] : [],
    page: pageOfCause(cause),
    drill: variant.drill ?? rule.drill,
  };
}

function nameOf({ server, member, scope, values }: RankedFinding): DisplayText {
  return scope === 'client'
    ? messages.client({ name: escapeControls(server?.name ?? '') })
    : serverText(server, member, values['host']);
}

function shownLines(lines: readonly EvidenceLine[]): EvidenceLine[] {
  const unique = new Map(lines.map((line) => [`${line.line} ${line.file} ${line.text}`, line]));
  const files = [...new Set(lines.map(({ file }) => file))];
  return [...unique.values()]
    .slice(0, evidenceLinesMax)
    .sort((a, b) => files.indexOf(a.file) - files.indexOf(b.file) || (a.line ?? 0) - (b.line ?? 0))
    .map(({ file, line, text }) => ({
      file: escapeControls(file),
      line,
      text: displayed(text, lineLengthMax),
    }));
}

function summarize(
  first: DiagnosedCause | undefined,
  { ensemble, evidence }: { readonly ensemble: Ensemble; readonly evidence: Evidence },
): DisplayText {
  if (first?.state === 'active') return first.what;
  if (evidence.inputs.length === 0) return messages.nothingRecognized;
  const failing = ensemble.servers.filter(
    (server) => server.history.state !== 'unknown' && (!isServing(server) || hasStopped(server, ensemble)),
  );
  if (failing.length > 0)
    return messages.unexplained({ servers: escapeControls(failing.map(({ name }) => name).join(', ')) });
  return first === undefined ? messages.noCause : messages.onlyHistory;
}

function missingEvidence(ensemble: Ensemble): AdviceStep[] {
  const { servers, voters, voterCount } = ensemble;
  const logged = servers.filter(({ streams }) => streams.some(({ writer }) => writer === 'server'));
  const isStandalone = logged.length > 0 && logged.every(({ history }) => history.role === 'standalone');
  const absent = voters.filter((id) => !logged.some((server) => server.id === id));
  const lacksLogs = !isStandalone && (absent.length > 0 || logged.length < voterCount);
  const lacksStart = logged.some(
    (server) => !isServing(server) && !server.observations.some((it) => it.signature.startsProcess),
  );
  const situation = { ensemble, server: servers[0], member: null, values: {}, since: null };
  const hasAll = (has: (server: (typeof servers)[number]) => boolean) =>
    servers.length > 0 && servers.every(has);
  const which =
    absent.length > 0 && logged.length > 0
      ? texts.collectLogsOf({ members: absent.join(', ') })
      : texts.collectLogs;
  return [
    ...(lacksLogs || lacksStart
      ? [
          step(which, 'journalctl -u zookeeper --since=-1day > zookeeper.log'),
          step(texts.collectPodLogs, '{ kubectl logs --previous POD; kubectl logs POD; } > POD.log'),
        ]
      : []),
    ...(hasAll((server) => documentsOf(server, 'status').length > 0)
      ? []
      : [step(texts.collectStatus, isStandalone ? 'zkServer.sh status' : surveyCommand(situation))]),
    ...(hasAll(({ settings }) => settings.size > 0)
      ? []
      : [step(texts.collectConfiguration, `cp conf/zoo.cfg* ${dataPath(situation, 'myid')} EVIDENCE/`)]),
    ...(hasAll((server) => documentsOf(server, 'listedFile').length > 0)
      ? []
      : [
          step(
            texts.collectListing,
            `{ ls -l ${dataPath(situation, 'version-2')}; df -h ${dataPath(situation)}; } > listing.txt`,
          ),
        ]),
  ];
}

function hostNames(ensemble: Ensemble): string[] {
  const names = ensemble.participants.flatMap(({ observations, streams, documents, settings }) => [
    ...[...streams, ...documents].map(({ label }) => label),
    ...observations.flatMap(({ values }) => [values['host'], values['hostName'], values['serverHost']]),
    ...[...settings].flatMap(
      ([name, { value, server }]) => server?.hosts ?? (name.endsWith('Address') ? [value] : []),
    ),
  ]);
  const listed = ensemble.voters.map((id) => hostOf(ensemble, id));
  return [...new Set([...names, ...listed].flatMap((name) => (name ? [escapeControls(name)] : [])))].slice(
    0,
    1_000,
  );
}
