/** `diagnose`: diagnoses an outage from files, and saves its report. */

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import type { RemoteStatus } from '#api/remote/remote-status.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { withRemoval } from '#control/jobs/temporary-folder.ts';
import type { StatusResponse } from '#features/production/outage/diagnosis/input/evidence.ts';
import { diagnosisHtml } from '#features/production/outage/diagnosis/report/html.ts';
import { diagnosisMarkdown } from '#features/production/outage/diagnosis/report/markdown.ts';
import {
  type DiagnosisOptions,
  diagnosePaths,
  examinePaths,
} from '#features/production/outage/diagnosis/worker/diagnose.ts';
import {
  type Reach,
  withObservations,
} from '#features/production/outage/incident/connection-observations.ts';
import { isInFolder } from '#features/shared/tree-files/in-folder.ts';
import { configuredDirectories } from '#zookeeper-files/input/configured-directories.ts';
import { standardInput } from '#zookeeper-files/input/input-files.ts';
import { showFileProgress } from '../shared/file-progress.ts';
import { type CliFailure, printError, showStatus, toCliFailure, usageFailure } from '../shared/outcome.ts';
import { shown } from '../shared/wording.ts';

export interface ReportOptions {
  readonly report?: string;
  readonly replaceHosts?: true;
}

export type PlanChoices = Pick<
  DiagnosisOptions,
  | 'deployment'
  | 'supervisor'
  | 'without'
  | 'survivor'
  | 'stopped'
  | 'verify'
  | 'confirm'
  | 'givenUp'
  | 'previous'
>;

interface Input {
  readonly files: readonly string[];
  /** What the servers of a connection have just answered. */
  readonly remote: RemoteStatus | null;
  /** The hosts from which the evidence is collected. */
  readonly reach: Reach | null;
}

/** Returns the function that diagnoses the files, together with the folder of a collection. */
export async function prepareDiagnosis(
  { files, remote, reach }: Input,
  options: PlanChoices & { readonly connection?: string | undefined },
) {
  const responses = (remote?.servers ?? []).flatMap(({ address, state }) => {
    if (state.kind === 'answered') return [response(address, state.mode, Number(state.zxid))];
    return state.kind === 'notServing' ? [response(address, null, null)] : [];
  });
  const examineFiles: Parameters<typeof withObservations>[0] = (folder, choices) => {
    const temporaryFolder = join(tmpdir(), `muster-${randomUUID()}`);
    return withRemoval(temporaryFolder, () =>
      examinePaths(reach === null ? files : [folder, ...files], {
        ...choices,
        temporaryFolder,
        responses,
        onDataProgress: showFileProgress,
        onProgress: ({ done, total }) =>
          showStatus(`Reading: ${sizeText(done)}${total === 0 ? '' : ` of ${sizeText(total)}`}`),
      }),
    );
  };
  const { connection = null } = options;
  // Files alone do not show to which connection they belong.
  const examine =
    reach === null && connection === null
      ? examineFiles
      : await withObservations(examineFiles, {
          home: stateFolder(hostContext()),
          connection,
          incident: null,
          isDryRun: true,
          reach,
          notify: (text) => printError(shown(text)),
        });
  return async (folder = ''): Promise<Result<OutageDiagnosis, CliFailure>> => {
    if (files.includes(standardInput) && process.stdin.isTTY)
      return fail(
        usageFailure('Standard input is a terminal.', 'Pipe a log into the command, or name a file.'),
      );
    const examined = await examine(folder, options);
    return examined.ok ? ok(examined.value.diagnosis) : fail(toCliFailure(examined.error));
  };
}

/** Diagnoses the servers that the ZooKeeper engine runs. Their data is read only if a repair needs it. */
export async function diagnoseServers(
  { members }: Pick<EnsembleView, 'members'>,
  confirm?: readonly string[],
  withData = false,
): Promise<Result<OutageDiagnosis, CliFailure>> {
  const engineFolder = join(members[0]?.logFile ?? '', '../../../..');
  const servers = members.map(({ id, logFile, process, report }) => {
    const folder = `${join(logFile, '../..').replaceAll(sep, '/')}/`;
    const { data: dataDir, logs: dataLogDir } = configuredDirectories(engineFolder, id);
    const config = `${folder}conf/zoo.cfg`;
    const versions = [dataDir, dataLogDir].map((path) => join(path, 'version-2'));
    const mode = report?.isStandalone ? 'standalone' : report?.role === 'leader' ? 'leader' : 'follower';
    const isRunning = 'pid' in process;
    const data = withData && versions.every((path) => isInFolder(path, folder)) ? 'complete' : undefined;
    const values = {
      name: `server-${id}`,
      config,
      dataDir,
      dataLogDir,
      data,
      process: isRunning ? 'running' : 'stopped',
    };
    return {
      paths: [dirname(logFile), config, join(dataDir, 'myid'), ...(withData ? versions : [])].filter(
        existsSync,
      ),
      manifest: { folder, values },
      status: {
        ...response(`member ${id}`, process.kind === 'up' && report?.serving ? mode : null, null),
        file: config,
      },
    };
  });
  const diagnosis = await diagnosePaths(
    servers.flatMap(({ paths }) => paths),
    {
      engineFolder,
      confirm,
      manifests: servers.map(({ manifest }) => manifest),
      responses: servers.map(({ status }) => status),
    },
  );
  if (!diagnosis.ok) return fail(toCliFailure(diagnosis.error));
  return diagnosis.value.plan?.kind === 'evidence' && !withData
    ? diagnoseServers({ members }, confirm, true)
    : diagnosis;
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
  const written = await tryFileOperation(() => writeFile(report, text, { flag: 'wx', mode: 0o600 }));
  return written.ok ? ok(null) : fail(toCliFailure(written.error));
}
