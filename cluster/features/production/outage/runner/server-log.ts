/** Collects what the servers have logged since a start, and diagnoses why the started one is not serving. */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { escapeControls } from '#base/command-text.ts';
import { secretRemover } from '#base/secrets.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { runnerMessages as messages } from '#i18n/messages/runner.en.ts';
import { diagnoseStart, type StartDiagnosis } from '../diagnosis/analysis/failed-start.ts';
import { type FrequentWarning, type IsNew, isLoggedIn } from '../diagnosis/analysis/frequent-warnings.ts';
import { serverText } from '../diagnosis/servers/names.ts';
import { hasResponded } from '../diagnosis/servers/queries.ts';
import { collected } from '../diagnosis/servers/running-state.ts';
import { collectionsOf } from '../hosts/collection-files.ts';
import type { Host } from '../hosts/host.ts';
import type { RunnerEnvironment } from './environment.ts';

export interface Start {
  /** The time of the start by `performance.now()`, so that no clock of a host has to be right. */
  readonly atMs: number;
  /** The folders of the collections before it. */
  readonly earlier: readonly string[];
  /** What the start command has printed. */
  readonly output?: string | undefined;
}

export interface StartReport extends StartDiagnosis {
  /** The line with which a synchronization began, if it has not ended. */
  readonly synchronization?: string | undefined;
  /** The last lines that the start of an exited process has printed. */
  readonly output?: string | undefined;
  /** Why the logs could not be read. */
  readonly problem?: DisplayText | undefined;
}

interface Question {
  readonly host: Host;
  /** The server's start, or undefined if the server was started outside this run. */
  readonly start: Start | undefined;
  readonly hasExited: boolean;
  readonly asksPeers: boolean;
}

const synchronizationStart = /Getting a (?:snapshot|diff) from|Truncating log to get in sync/;
const synchronizationEnd = /\bLOOKING\b|Exception when (?:following|observing)|shutdown (?:called|Follower)/;
const processStart = 'Reading configuration from';
const outputFile = /\.out$|^(?:stdout|journal)\.log/;
const timestamp = /\d\d:\d\d:\d\d/;
/** The end of an earlier copy of a log identifies its place in a later one, also after a rotation. */
const anchorLength = 4_096;
/** Covers the login, which passes before the host reads its clock. */
const connectionSecondsMax = 10;
const peerWaitMsMax = 10_000;
/** The period of the log that is read for a server whose start is not known. */
const recentSeconds = 3_600;
/** Only a loop logs a warning this often during one start. */
export const floodCountMin = 100;

function logsIn(collection: string): ReadonlyMap<string, string> {
  const folder = join(collection, 'logs');
  const files = existsSync(folder) ? readdirSync(folder) : [];
  return new Map(files.map((file) => [file, readFileSync(join(folder, file), 'latin1')]));
}

/** The part of a log that none of its earlier copies has. */
export function addedText(file: string, text: string, earlier: readonly string[]): string {
  // Each start replaces the output, and a JVM that fails in the same way again writes the same text, without a time.
  const isReplacedOutput =
    /\.out$|^stdout\.log$/.test(file) && !timestamp.test(text) && earlier.includes(text);
  if (isReplacedOutput) return text;
  const ends = earlier.map((old) => {
    if (text.startsWith(old)) return old.length;
    const anchor = old.slice(-anchorLength);
    const index = timestamp.test(anchor) ? text.indexOf(anchor) : -1;
    return index < 0 ? 0 : index + anchor.length;
  });
  return text.slice(Math.max(0, ...ends));
}

/** The old process went on logging after the last collection. If the new JVM has failed, its log has nothing else. */
function isFromOldProcess(file: string, added: string): boolean {
  return !outputFile.test(file) && /\bINFO\b/.test(added) && !added.includes(processStart);
}

function logsBefore(name: string, { earlier }: Start): readonly string[] {
  const lastWithLogs = collectionsOf(name, earlier).findLast((it) => existsSync(join(it, 'logs')));
  return lastWithLogs === undefined ? [] : [...logsIn(lastWithLogs).values()];
}

/** The leader has other warnings all the time. The started server may have failed in the same way before. */
function isNewSince(start: Start | undefined, started: string): IsNew {
  return (warning) => {
    const name = collected(warning.server, 'name') ?? '';
    if (start === undefined || name === started) return true;
    return warning.count >= floodCountMin || !logsBefore(name, start).some((log) => isLoggedIn(log, warning));
  };
}

function removeEarlierLines(folder: string, name: string, start: Start, wasStarted: boolean): void {
  const before = logsBefore(name, start);
  for (const [file, text] of logsIn(join(folder, name))) {
    const path = join(folder, name, 'logs', file);
    const added = addedText(file, text, before);
    const continuesEarlierLog = added.length < text.length;
    if (added === '' || (wasStarted && continuesEarlierLog && isFromOldProcess(file, added))) rmSync(path);
    else writeFileSync(path, added, 'latin1');
  }
}

function findSynchronization(collection: string): string | undefined {
  const isBoundary = (line: string) =>
    synchronizationStart.test(line) || synchronizationEnd.test(line) || line.includes(processStart);
  return [...logsIn(collection).values()]
    .map((text) => text.split('\n').findLast(isBoundary) ?? '')
    .find((line) => synchronizationStart.test(line));
}

/** A script or a JVM can print a flag together with its password. */
function lastOutput(collection: string): string | undefined {
  const text = [...logsIn(collection)]
    .flatMap(([file, content]) =>
      outputFile.test(file) ? (content.match(/\S.{0,300}/g)?.slice(-3) ?? []) : [],
    )
    .join(' | ');
  return escapeControls(secretRemover([text]).fromText(text)) || undefined;
}

export async function inspectStart(
  { hosts, incident, examineCollections }: RunnerEnvironment,
  { host, start, hasExited, asksPeers }: Question,
): Promise<StartReport> {
  const folder = await mkdtemp(join(incident.folder, '.log-'));
  const logSeconds =
    start === undefined
      ? recentSeconds
      : Math.ceil((performance.now() - start.atMs) / 1_000) + connectionSecondsMax;
  async function collect(one: Host) {
    const extent = { withData: false, newestSnapshots: 0, logSeconds };
    const askedAtMs = performance.now();
    const isGivenUp = () => one !== host && performance.now() - askedAtMs > peerWaitMsMax;
    const collected = await one.collect({ ...extent, folder, earlier: incident.collections, isGivenUp });
    if (start !== undefined) removeEarlierLines(folder, one.name, start, one === host);
    return collected;
  }
  try {
    const peers = asksPeers ? await readablePeers(host, hosts) : [];
    const [own] = await Promise.all([collect(host), ...peers.map(collect)]);
    if (start?.output) {
      mkdirSync(join(folder, host.name, 'logs'), { recursive: true });
      writeFileSync(join(folder, host.name, 'logs/zookeeper-start.out'), start.output);
    }
    const examined = await examineCollections(folder);
    if (!examined.ok) return { cause: null, lines: [], problem: examined.error.what };
    return {
      ...diagnoseStart(examined.value.ensemble, host.name, hasExited, isNewSince(start, host.name)),
      synchronization: findSynchronization(join(folder, host.name)),
      output: hasExited ? lastOutput(join(folder, host.name)) : undefined,
      problem: own.ok ? undefined : own.error.what,
    };
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** A stopped container refuses nobody, and only a second container could read its files. */
async function readablePeers(host: Host, hosts: readonly Host[]): Promise<readonly Host[]> {
  const peers = hosts.filter((it) => it !== host);
  const states = await Promise.all(peers.map(({ container }) => container?.state()));
  return peers.filter((_, index) => {
    const state = states[index];
    return state === undefined || (state.ok && state.value === 'running');
  });
}

function warningText({ server, count, message }: FrequentWarning): DisplayText {
  const name = serverText(server);
  return (hasResponded(server) ? messages.leaderLogs : messages.logs)({ server: name, count, message });
}

/** The cause, the lines that show it, and the fix. */
export function reportTexts({
  cause,
  lines,
  problem,
  output,
  warnings = [],
}: StartReport): readonly DisplayText[] {
  const quoted = joinText(lines, ' | ');
  const frequent = warnings.map(warningText);
  if (cause !== null) {
    const hasEvidence =
      lines.length > 0 && (cause.isFatal || !warnings.some((it) => !hasResponded(it.server)));
    const evidence = hasEvidence ? [messages.evidence({ lines: quoted })] : [];
    return [cause.what, ...evidence, ...frequent, messages.fix({ fix: cause.fix })];
  }
  if (frequent.length > 0) return frequent;
  if (lines.length > 0) return [messages.lastError({ error: quoted })];
  return [output === undefined ? (problem ?? messages.noError) : messages.lastOutput({ output })];
}
