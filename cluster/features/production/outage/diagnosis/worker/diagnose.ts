/** Reads logs, configuration files and data directories, and diagnoses the outage that they show. */

import { randomUUID } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import type { InputKind, OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { previewText, textDecoderFor } from '#base/text-format.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import { analyze, type Examination } from '#features/production/outage/diagnosis/analysis/analyze.ts';
import { allSignatures } from '#features/production/outage/diagnosis/analysis/findings.ts';
import { vocabulary } from '#features/production/outage/diagnosis/analysis/vocabulary.ts';
import type { Container } from '#features/production/outage/diagnosis/containers/container.ts';
import { isZooKeeper } from '#features/production/outage/diagnosis/containers/images.ts';
import { isError } from '#features/production/outage/diagnosis/input/errors.ts';
import {
  type Document,
  type Evidence,
  evidenceLimits,
  type LogStream,
  type Manifest,
  type StatusResponse,
} from '#features/production/outage/diagnosis/input/evidence.ts';
import { KeywordSearch } from '#features/production/outage/diagnosis/input/keywords.ts';
import {
  collectionFolders,
  isCollected,
  isManifest,
  readManifest,
} from '#features/production/outage/diagnosis/input/manifest.ts';
import { TextReader } from '#features/production/outage/diagnosis/input/text-reader.ts';
import { serverName } from '#features/production/outage/diagnosis/input/writers.ts';
import { knownMessageIn } from '#features/production/outage/diagnosis/rules/known-messages.ts';
import type { DecisionOptions } from '#features/production/outage/diagnosis/situation/plan-context.ts';
import { markDiscarded } from '#features/production/outage/repair-plan/losses.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { diagnosisErrors, diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import type { CollectOptions } from '#zookeeper-files/input/collect-files.ts';
import {
  inputLimits,
  listFiles,
  readFile,
  type Source,
  TooMuchInput,
} from '#zookeeper-files/input/input-files.ts';
import { compareData } from './compare-data.ts';
import { DataFolders, isDataFile } from './data-folders.ts';
import { readEarlierEvidence } from './earlier-evidence.ts';
import { recoveryPreviewer } from './preview-recovery.ts';
import { protocolFactsOf } from './protocol-facts.ts';

export interface DiagnosisOptions extends DecisionOptions {
  /** Earlier copies of the data, whose transactions the servers must hold. */
  readonly verify?: readonly string[] | undefined;
  /** All servers are stopped, and the input has all their data files. */
  readonly stopped?: boolean | undefined;
  /** Describes servers whose files are read in place. */
  readonly manifests?: readonly Manifest[];
  /** Files are named relative to this folder. */
  readonly relativeTo?: string;
  /** Where the data directories in archives are copied for checking. */
  readonly temporaryFolder?: string;
  /** What running servers have just answered. */
  readonly responses?: readonly StatusResponse[];
  /** Receives the progress in bytes. `total` is 0 if the size of the input is not known. */
  readonly onProgress?: (progress: { readonly done: number; readonly total: number }) => void;
  /** The check of the data files, which follows the reading. */
  readonly onDataProgress?: CollectOptions['onProgress'];
  /** Ends that check at its next report of progress. */
  readonly signal?: AbortSignal;
}

const otherErrorsMax = 1_000;
const search = new KeywordSearch(allSignatures);

/** `-` is standard input. */
export async function diagnosePaths(
  paths: readonly string[],
  options: DiagnosisOptions = {},
): Promise<Result<OutageDiagnosis, ApiError>> {
  const examined = await examinePaths(paths, options);
  return examined.ok ? ok(examined.value.diagnosis) : examined;
}

/** Examines the collections in one folder, if the caller needs no repair. */
export const examineCollections = (folder: string, options: DiagnosisOptions = {}) =>
  examinePaths([folder], { ...options, temporaryFolder: folder, isCheck: true });

export async function examinePaths(
  paths: readonly string[],
  options: DiagnosisOptions,
): Promise<Result<Examination, ApiError>> {
  const evidence: Evidence = {
    isStopped: options.stopped === true,
    manifests: new Map(options.manifests?.map((manifest) => [manifest.folder, manifest])),
    earlierCopies: [],
    discrepancies: [],
    storedList: { lines: [], version: 0, snapshotZxid: 0 },
    streams: [],
    otherErrors: [],
    containers: [],
    documents: [],
    inputs: [],
    unrecognized: [],
  };
  const { relativeTo, verify = [] } = options;
  const temporary = join(options.temporaryFolder ?? tmpdir(), `muster-diagnosis-${randomUUID()}`);
  const dataFolders = new DataFolders(evidence, join(temporary, 'servers'));
  const onProgress: CollectOptions['onProgress'] = (progress) => {
    if (options.signal?.aborted) throw new Refusal(copiesErrors.cancelled());
    options.onDataProgress?.(progress);
  };
  try {
    const isRepeatable = await readEvidence(paths, { evidence, dataFolders, options });
    evidence.documents.push(...(options.responses ?? []));
    const earlier = await readEarlierEvidence(verify, join(temporary, 'earlier'));
    if (
      verify.length > 0 &&
      earlier.exports.length + earlier.served.length === 0 &&
      earlier.copies.every(({ data }) => data.kind === 'empty')
    )
      return fail(diagnosisErrors.noEarlierData());
    const copies = dataFolders.copies();
    const isOneEnsemble = options.isOneEnsemble ?? options.engineFolder !== undefined;
    const facts = protocolFactsOf(copies, earlier, options);
    const provenance = await compareData(copies, earlier, evidence, {
      ...options,
      facts,
      onProgress,
      isOneEnsemble,
    });
    evidence.discrepancies.push(...markDiscarded(evidence.discrepancies.splice(0), options.confirm ?? []));
    // An upload is named by the files that the user chose.
    const named =
      relativeTo === undefined
        ? paths
        : paths.flatMap((path) => relative(relativeTo, path) || readdirSync(path));
    const plan = {
      paths: isRepeatable ? named : [],
      verify,
      folder: await newFolder(named),
      localHost: hostname(),
      ...provenance,
      previewer:
        isRepeatable && !options.isCheck
          ? recoveryPreviewer(earlier.paths, relativeTo, facts, {
              temporaryFolder: join(temporary, 'recovery'),
              onProgress,
            })
          : null,
    };
    return ok(await analyze(evidence, { ...options, ...plan }));
  } catch (failure) {
    if (failure instanceof Refusal) return fail(failure.error);
    if (failure instanceof TooMuchInput && failure.cause !== undefined)
      return fail(diagnosisErrors.unreadablePath({ problem: errorText(failure.cause) }));
    if (failure instanceof TooMuchInput)
      return fail(
        diagnosisErrors.tooMuchInput({
          files: inputLimits.files,
          size: evidenceLimits.totalBytes / 2 ** 30,
        }),
      );
    if (!(failure instanceof Error && 'syscall' in failure)) throw failure;
    return fail(diagnosisErrors.unreadablePath({ problem: errorText(failure) }));
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}

/** Each round of evidence gets the next number, so that no step overwrites an earlier copy. */
async function newFolder(paths: readonly string[]): Promise<string> {
  // A working directory that cannot be listed cannot take the new folder either, which its first step reports.
  const listed = await tryFileOperation(() => readdirSync('.'));
  const used = [...paths, ...(listed.ok ? listed.value : [])].flatMap(
    (path) => /evidence-(\d{1,4})\b/.exec(path)?.[1] ?? [],
  );
  return `evidence-${Math.max(0, ...used.map(Number)) + 1}`;
}

/** Returns whether the input can be read again. */
async function readEvidence(
  paths: readonly string[],
  {
    evidence,
    dataFolders,
    options,
  }: { evidence: Evidence; dataFolders: DataFolders; options: DiagnosisOptions },
): Promise<boolean> {
  const reject = (file: string, reason: DisplayText) => {
    if (evidence.unrecognized.push({ file, reason }) > inputLimits.files) throw new TooMuchInput();
  };
  const files = await listFiles(paths, options.relativeTo, reject);
  const total = files.every(({ sizeBytes }) => sizeBytes !== null)
    ? files.reduce((sum, file) => sum + (file.sizeBytes ?? 0), 0)
    : 0;
  // Data files have their own limit.
  const others = files.filter(({ name }) => !/\/(?:snapshot|log)\.[\da-f]+(?:\.\w+)?$/.test(name));
  if (others.reduce((sum, file) => sum + (file.sizeBytes ?? 0), 0) > evidenceLimits.totalBytes)
    throw new TooMuchInput();
  let [done, fileCount, readBytes] = [0, 0, 0];
  async function* counted(chunks: Source['chunks']): Source['chunks'] {
    for await (const chunk of chunks) {
      readBytes += chunk.length;
      if (readBytes > evidenceLimits.totalBytes) throw new TooMuchInput();
      yield chunk;
    }
  }
  const collections = collectionFolders(files.map(({ name }) => name));
  const read = (stored: Source) => {
    fileCount += 1;
    if (fileCount > inputLimits.files) throw new TooMuchInput();
    const source = dataFolders.observe({ ...stored, chunks: counted(stored.chunks) });
    if (isManifest(source)) return readManifest(source, evidence);
    if (isDataFile(source)) return dataFolders.add(stored);
    return readText(source, evidence, isCollected(source.name, evidence, collections));
  };
  for (const file of files) {
    const end = done + (file.sizeBytes ?? Number.POSITIVE_INFINITY);
    const progress = (bytes: number) => {
      done = Math.min(end, done + bytes);
      options.onProgress?.({ done, total });
    };
    await readFile(file, { read, reject, progress });
    if (file.sizeBytes !== null) progress(file.sizeBytes);
  }
  return files.every(({ sizeBytes }) => sizeBytes !== null);
}

async function readText(
  { name: file, head, chunks }: Source,
  evidence: Evidence,
  isExact: boolean,
): Promise<void> {
  const start = previewText(head);
  if (head.length === 0 || isBinary(start)) {
    evidence.unrecognized.push({ file, reason: head.length > 0 ? messages.binaryFile : messages.emptyFile });
    return;
  }
  const reader = new TextReader(file, search, isExact ? null : vocabulary);
  const decoder = textDecoderFor(head);
  try {
    // The reader takes UTF-8, and decodes only the lines that it needs.
    for await (const chunk of chunks)
      reader.write(
        decoder.encoding === 'utf-8' ? chunk : Buffer.from(decoder.decode(chunk, { stream: true })),
      );
  } finally {
    // What precedes the damage in a truncated archive is still evidence.
    const { containers, problems, ...content } = reader.finish();
    const { streams, documents } = isScriptSource(file, head) ? { streams: [], documents: [] } : content;
    const logs = streams
      .filter(({ writer, observations }) => writer !== 'other' || observations.length > 0)
      .map((stream) => identifyScript(stream, containers));
    const kinds = new Set([
      ...logs.flatMap(({ writer }): readonly InputKind[] => kindsOfWriter[writer]),
      ...documents.map(kindOf),
    ]);
    if (containers.length > 0) kinds.add('containers');
    evidence.containers.push(...containers);
    evidence.streams.push(...logs);
    for (const { writer, observations, entries } of streams)
      if (writer === 'other' && observations.length === 0)
        evidence.otherErrors.push(
          ...entries
            .filter(
              (entry) => entry.level === 'warn' || isError(entry) || knownMessageIn(entry.text) !== undefined,
            )
            .slice(-otherErrorsMax),
        );
    evidence.otherErrors.splice(0, evidence.otherErrors.length - otherErrorsMax);
    evidence.documents.push(...documents);
    if (kinds.size > 0) evidence.inputs.push({ file, kinds: [...kinds] });
    const other = start.includes('\0') ? messages.binaryFile : messages.otherText;
    const reasons = kinds.size === 0 && problems.length === 0 ? [other] : problems;
    evidence.unrecognized.push(...reasons.map((reason) => ({ file, reason })));
  }
}

/** Random bytes have a share of 10 %, and a class file has about as many. */
const controlShareMax = 0.03;

/**
 * A class file or a heap dump contains ZooKeeper's messages, and must not be read as a log. NUL alone does not show such a
 * file, because a log has runs of it after a crash or a truncation.
 */
function isBinary(start: string): boolean {
  const controls = [...start].filter((it) => it < ' ' && !'\0\t\n\v\f\r\x1b'.includes(it));
  return start.includes('\0') && controls.length > controlShareMax * start.length;
}

/** The error messages in a script's source are not log entries, so only its container definitions are read. */
const isScriptSource = (file: string, head: Source['head']): boolean =>
  /(?:\.(?:sh|cmd|bat)|\bbin[\\/][\w-]+)$/.test(file) &&
  /^(?:#!|@echo off)/i.test(String.fromCharCode(...head.subarray(0, 10)));

const kindsOfWriter = {
  server: ['serverLog'],
  client: ['clientLog'],
  script: ['scriptOutput'],
  other: [],
} as const;

/** A JVM that does not start never mentions ZooKeeper, so only its container or the name of its file shows whose it is. */
function identifyScript(stream: LogStream, containers: readonly Container[]): LogStream {
  const followsDefinition = stream.label === '' && containers.length > 0 && containers.every(isZooKeeper);
  return stream.writer === 'other' && (followsDefinition || serverName.test(stream.label || stream.file))
    ? { ...stream, writer: 'script' }
    : stream;
}

function kindOf(document: Document): InputKind {
  if (document.kind === 'configuration') return document.isDynamic ? 'dynamicConfiguration' : 'configuration';
  if (document.kind === 'status') return 'fourLetterWord';
  return document.kind === 'myid' ? 'myid' : 'listing';
}
