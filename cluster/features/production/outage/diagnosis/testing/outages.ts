/** The evidence that `npm run outages` collected from broken Apache ZooKeeper servers, and a folder to vary it in. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import {
  type DiagnosisOptions,
  diagnosePaths,
} from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { archiveTexts } from './archive-texts.ts';

export type Files = Readonly<Record<string, string | Uint8Array>>;

interface Expectation {
  readonly cause: string;
  readonly state: 'active' | 'resolved';
  /** The affected member, or null if the evidence cannot show it. */
  readonly member: number | null;
}

export const fixturePath = (name: string): string => join(import.meta.dirname, 'fixtures', name);

export const expectations: Readonly<Record<string, Expectation>> = JSON.parse(
  readFileSync(fixturePath('expected.json'), 'utf8'),
);

/** The files of one case, by paths such as `zk-1/zookeeper.log`. */
export async function outageFiles(name: string): Promise<Record<string, string>> {
  const texts = await archiveTexts(fixturePath(`${name}.tar.gz`));
  return Object.fromEntries([...texts].map(([path, text]) => [path.slice(name.length + 1), text]));
}

/** Only the servers' logs, by the name of the server. */
export async function outageLogs(name: string): Promise<Record<string, string>> {
  const files = Object.entries(await outageFiles(name)).filter(([path]) => path.endsWith('/zookeeper.log'));
  return Object.fromEntries(files.map(([path, text]) => [dirname(path), text]));
}

/** The output that `verify/outage-runs/record-clients.sh` recorded, by names such as `accessDenied-kazoo.log`. */
export const clientLogs = () => archiveTexts(fixturePath('clients.tgz'));

/** The output of `record-refusals.sh` for each release, by names such as `3.9.4/peerType-line.log`. */
export const refusalLogs = () => refusalFiles('.log');

/** The configurations that produced that output, for the newest release. */
export const refusedConfigurations = () => refusalFiles('.cfg');

const refusalFiles = async (suffix: string) =>
  new Map([...(await archiveTexts(fixturePath('refusals.tgz')))].filter(([name]) => name.endsWith(suffix)));

/** The output of `record-logins.sh`, by names such as `clockSkew-server.log`. */
export const loginLogs = () => archiveTexts(fixturePath('logins.tgz'));

export function writeEvidence(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'muster-evidence-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

export async function diagnoseAt(
  path: string,
  relativeTo = path,
  options: DiagnosisOptions = {},
): Promise<OutageDiagnosis> {
  const diagnosis = await diagnosePaths([path], { relativeTo, ...options });
  if (!diagnosis.ok) throw new Error(String(diagnosis.error.what));
  return diagnosis.value;
}

export const diagnoseFiles = (files: Files, options?: DiagnosisOptions): Promise<OutageDiagnosis> =>
  diagnoseAt(writeEvidence(files), undefined, options);

/** Lists the active causes, such as `diskFull on 2`. */
export const activeCauses = ({ causes }: OutageDiagnosis): readonly string[] =>
  causes.flatMap(({ cause, state, member }) => (state === 'active' ? [`${cause} on ${member}`] : []));
