/** `diagnose`: diagnoses an outage from files, and formats the result. */
import { randomUUID } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { EnsembleView } from '../api/ensemble.ts';
import type { AdviceStep, DiagnosedCause, EvidenceLine, OutageDiagnosis } from '../api/outage-diagnosis.ts';
import type { RemoteStatus } from '../api/remote-status.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { sizeText } from '../base/size-text.ts';
import type { StatusResponse } from '../features/diagnosis/input/evidence.ts';
import { diagnosisHtml } from '../features/diagnosis/report/html.ts';
import { diagnosisMarkdown } from '../features/diagnosis/report/markdown.ts';
import { diagnosePaths } from '../features/diagnosis/worker/diagnose.ts';
import { tryFileOperation } from '../features/tree-files/file-errors.ts';
import { standardInput } from '../features/tree-files/input-files.ts';
import { countText } from './count-text.ts';
import { type CliFailure, toCliFailure, usageFailure, withInstalledCommand } from './outcome.ts';
import { fitTerminal } from './wrap.ts';

export interface ReportOptions {
  readonly report?: string;
  readonly replaceHosts?: true;
}

const progressPeriodMs = 200;
const listedFilesMax = 20;

/** `remote` adds what the servers of a connection have just answered. */
export async function diagnoseFiles(
  paths: readonly string[],
  remote: RemoteStatus | null,
): Promise<Result<OutageDiagnosis, CliFailure>> {
  if (paths.includes(standardInput) && process.stdin.isTTY)
    return fail(
      usageFailure('Standard input is a terminal.', 'Pipe a log into the command, or name a file.'),
    );
  let shownAt = Date.now();
  const showProgress = (text: string) => process.stderr.isTTY && process.stderr.write(`\r\u001b[K${text}`);
  // Data directories in an archive are copied here. They hold the user's data, so Ctrl-C must not leave them behind.
  const temporaryFolder = join(tmpdir(), `muster-${randomUUID()}`);
  const removeCopies = () => rmSync(temporaryFolder, { recursive: true, force: true });
  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    process.once(signal, () => {
      removeCopies();
      process.kill(process.pid, signal);
    });
  const diagnosis = await diagnosePaths(paths, {
    temporaryFolder,
    responses: (remote?.servers ?? []).flatMap(({ address, state }) => {
      if (state.kind === 'answered') return [response(address, state.mode, Number(state.zxid))];
      return state.kind === 'notServing' ? [response(address, null, null)] : [];
    }),
    onProgress: ({ done, total }) => {
      if (Date.now() - shownAt < progressPeriodMs) return;
      shownAt = Date.now();
      showProgress(`Reading: ${sizeText(done)}${total === 0 ? '' : ` of ${sizeText(total)}`}`);
    },
  }).finally(removeCopies);
  showProgress('');
  return diagnosis.ok ? diagnosis : fail(toCliFailure(diagnosis.error));
}

/** Diagnoses the files of the servers that the ZooKeeper engine runs. Their data is left to `wal verify`. */
export async function diagnoseServers({
  members,
}: EnsembleView): Promise<Result<OutageDiagnosis, CliFailure>> {
  const paths = members.flatMap(({ dataFolder, logFile }) => {
    const folder = dirname(logFile);
    return [folder, join(folder, '../conf/zoo.cfg'), join(dataFolder, 'myid')].filter(existsSync);
  });
  const diagnosis = await diagnosePaths(paths, {
    responses: members.flatMap(({ id, process, report }) => {
      const mode = report?.isStandalone ? 'standalone' : report?.role === 'leader' ? 'leader' : 'follower';
      const isServing = process.kind === 'up' && report?.serving === true;
      // A member's folder is named after its id.
      return [{ ...response(`member ${id}`, isServing ? mode : null, null), label: String(id) }];
    }),
  });
  return diagnosis.ok ? diagnosis : fail(toCliFailure(diagnosis.error));
}

function response(address: string, mode: string | null, zxid: number | null): StatusResponse {
  const evidence = { file: address, line: null, text: mode === null ? 'not serving' : `Mode: ${mode}` };
  return { kind: 'status', file: address, label: address.replace(/:2181$/, ''), mode, zxid, evidence };
}

export async function saveReport(
  diagnosis: OutageDiagnosis,
  { report, replaceHosts }: ReportOptions,
): Promise<Result<null, CliFailure>> {
  if (report === undefined) return ok(null);
  const render = /\.html?$/i.test(report) ? diagnosisHtml : diagnosisMarkdown;
  const text = render(diagnosis, { language: 'en', replaceHosts: replaceHosts === true });
  // An existing file could be part of the evidence.
  const written = await tryFileOperation(() => writeFile(report, text, { flag: 'wx' }));
  return written.ok ? ok(null) : fail(toCliFailure(written.error));
}

const prose = (text: string): string => fitTerminal(withInstalledCommand(text), process.stdout);
const section = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [[title, ...lines].join('\n')];

/** Evidence and commands are not wrapped, so that they can be copied. */
export function diagnosisText(diagnosis: OutageDiagnosis): string {
  const { verdict, summary, causes, activity, risks, missing, inputs, unrecognized, servers } = diagnosis;
  const ignored = unrecognized
    .slice(0, listedFilesMax)
    .map(({ file, reason }) => `  ${oneLine(file)}: ${reason}`);
  const subject = servers.length === 0 ? '' : ` about ${countText(servers.length, 'server')}`;
  const more = unrecognized.length - ignored.length;
  return [
    ...(verdict === 'active' ? [] : [prose(String(summary))]),
    ...causesText(causes.filter(({ state }) => state === 'active')),
    ...section(
      'History, followed by a recovery:',
      causes.filter(({ state }) => state === 'resolved').flatMap(historyLines),
    ),
    // With an active cause, the steps should stay on the screen. The JSON and the report always have the summary.
    ...section(
      'Summary of the logs:',
      (verdict === 'active' ? [] : activity).flatMap(({ what, example }) => [
        prose(`  * ${what}`),
        ...(example === null ? [] : [`      ${example}`]),
      ]),
    ),
    ...section('To find out more, collect this evidence:', stepLines(missing)),
    ...section(
      'Configuration risks:',
      risks.map(({ what, member }) => prose(`  * ${member === null ? '' : `Server ${member}: `}${what}`)),
    ),
    ...section(
      'Not recognized:',
      more === 0 ? ignored : [...ignored, `  ${more} more; --json lists them all.`],
    ),
    ...(inputs.length === 0 ? [] : [`Read ${countText(inputs.length, 'file')}${subject}.`]),
  ].join('\n\n');
}

/** One text for each cause. */
export function causesText(causes: readonly DiagnosedCause[]): readonly string[] {
  return causes.map((cause, index) => {
    const { title, what, evidence, steps, page, drill, consequenceOf } = cause;
    const origin = causes.find((other) => other.cause === consequenceOf);
    const kind = index === 0 ? 'Cause' : origin === undefined ? 'Further cause' : 'Consequence';
    // A consequence on another server ends with its cause. One on the same server needs a repair of its own.
    const isSeparate =
      origin === undefined ||
      (origin.member === cause.member && !['noQuorum', 'clientCannotConnect'].includes(cause.cause));
    const isRepeated = causes
      .slice(0, index)
      .some((other) => JSON.stringify(other.steps) === JSON.stringify(steps));
    const needsRepair = isSeparate && !isRepeated;
    return [
      `${kind}: ${title}`,
      prose(`  ${what}`),
      ...evidence.slice(0, needsRepair ? undefined : 2).flatMap(evidenceLines),
      ...(needsRepair
        ? [
            '',
            ...stepLines(steps),
            '',
            withInstalledCommand(`  runbook   muster doctor ${page}`),
            ...(drill === null ? [] : [withInstalledCommand(`  practise  muster drill run ${drill}`)]),
          ]
        : []),
    ].join('\n');
  });
}

function historyLines({ title, member, lastAt, evidence }: DiagnosedCause): readonly string[] {
  const time =
    lastAt === null ? '' : `, last at ${new Date(lastAt).toISOString().slice(0, 19).replace('T', ' ')}`;
  const place = evidence.slice(-1).map(location);
  return [`  ${title}${member === null ? '' : ` on server ${member}`}${time} (${place})`];
}

/** A file's name can contain a line break. */
const oneLine = (text: string): string => text.replaceAll('\n', String.raw`\n`);
const location = ({ file, line }: EvidenceLine): string => oneLine(line === null ? file : `${file}:${line}`);

function evidenceLines(evidence: EvidenceLine): readonly string[] {
  return [`    ${location(evidence)}: ${oneLine(evidence.text.trim())}`];
}

function stepLines(steps: readonly AdviceStep[]): readonly string[] {
  return steps.flatMap(({ text, command }, index) => [
    prose(`  ${index + 1}. ${text}`),
    ...(command === null
      ? []
      : [command.startsWith('muster ') ? withInstalledCommand(`       ${command}`) : `       ${command}`]),
  ]);
}
