/** Runs the collection script on one server, and stores its evidence with what the platform knows. */

import { existsSync, statSync } from 'node:fs';
import { appendFile, mkdir, open, rm, writeFile } from 'node:fs/promises';
import { join, posix, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiError, Outcome } from '#api/errors.ts';
import { escapeControls } from '#base/command-text.ts';
import { fail, ok } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { withLocalNetworkAdvice } from '#client/connection-failure.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { renameDurably } from '#engine/runtime/durable-file.ts';
import { concatText } from '#i18n/message.ts';
import { hostsErrors, hostsMessages as messages } from '#i18n/messages/hosts.en.ts';
import { manifestLines } from '#zookeeper-files/input/collection.ts';
import { type CollectSettings, collectScript } from '../collection/script.ts';
import type { Arguments } from '../repair-plan/steps/command-sequence.ts';
import type { StartInspector } from '../start-inspection/inspect-start.ts';
import { type KnownFiles, readKnownFiles, unpack } from './archive.ts';
import { collectionsOf, linesOf, readEntry, valuesOf } from './collection-files.ts';
import type { Host } from './host.ts';
import { inspectNextStart } from './inspect-host.ts';
import { storedLeftovers, storeLeftovers } from './leftovers.ts';
import { afterMarker, withMarker } from './marker.ts';
import type { Container, Platform } from './platform.ts';
import { type ProgramRunner, problemOf } from './program-runner.ts';
import { SilenceWatch } from './silence-watch.ts';
import { formatSource } from './sources.ts';
import type { UnansweredProbes } from './unanswered.ts';

export type CollectRequest = Parameters<Host['collect']>[0];
type HostRequest = CollectRequest & {
  readonly inspector: StartInspector;
  readonly unanswered: UnansweredProbes;
};

const progressBytes = 2 ** 24;
const statusPollsMax = 15;
const heading = '# muster collect';

/** The files of earlier checks, with the versions that their server reported. Neither side has to read them again. */
const recordedVersions = (collections: readonly string[]): KnownFiles =>
  new Map(
    collections.flatMap((collection) =>
      [
        ...(valuesOf(collection).get('fileVersions') ?? '').matchAll(
          /\/(data(?:log)?\/version-2\/[\w.-]+):(\S+)/g,
        ),
      ]
        .map(([, name = '', version = '']) => [name, { path: join(collection, name), version }] as const)
        .filter(([, { path }]) => existsSync(path)),
    ),
  );

export async function collectHost(platform: Platform, name: string, request: HostRequest): Outcome<null> {
  const error = await tryFileOperation(async () => {
    const earlier = collectionsOf(name, [...request.earlier, request.folder]);
    const withFiles = request.withData ? earlier : [];
    const known =
      request.startSnapshots === undefined ? await readKnownFiles(withFiles) : recordedVersions(withFiles);
    return new Collection(platform, name, { ...request, earlier, known }).run();
  });
  if (!error.ok) return error;
  return error.value === null ? ok(null) : fail(error.value);
}

class Collection {
  readonly #platform: Platform;
  readonly #name: string;
  readonly #request: HostRequest;
  /** The staging folder is outside the requested folder, so that an interrupted transfer is never diagnosed. */
  readonly #staging: string;
  readonly #earlier: readonly string[];
  readonly #known: KnownFiles;
  readonly #watch: SilenceWatch;

  constructor(platform: Platform, name: string, request: HostRequest & { readonly known: KnownFiles }) {
    this.#watch = new SilenceWatch(name, platform.runner.options, request.isGivenUp);
    this.#platform = { ...platform, runner: platform.runner.until(this.#watch.signal) };
    this.#name = name;
    this.#request = request;
    this.#staging = `${resolve(request.folder)}.${name}.part`;
    this.#earlier = request.earlier;
    this.#known = request.known;
  }

  async run(): Promise<ApiError | null> {
    const { folder, leftoverFolder } = this.#request;
    const target = join(folder, this.#name);
    const error = await this.#receive().finally(() => this.#watch.end(null));
    if (leftoverFolder !== undefined) storeLeftovers(this.#staging, leftoverFolder, this.#name);
    await this.#writeManifest(error);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await rm(target, { recursive: true, force: true });
    renameDurably(this.#staging, target);
    return error ?? this.#findOmission(target);
  }

  async #receive(): Promise<ApiError | null> {
    const [name, { isGivenUp, newestSnapshots, logSeconds }] = [this.#name, this.#request];
    // The recent logs are read during a wait, whose progress must stay visible.
    if (logSeconds === undefined) this.#platform.runner.options.onProgress(messages.collecting({ name }));
    const hasFailedBefore = this.#earlier.slice(-1).some((it) => valuesOf(it).has('failed'));
    if (hasFailedBefore && isGivenUp?.()) this.#watch.end(hostsErrors.givenUp({ name }));
    const failure = await this.#transfer();
    const error = failure && (this.#watch.error ?? failure);
    if (error !== null) await this.#clear();
    this.#watch.restart('reading');
    if (newestSnapshots === undefined || logSeconds !== undefined) await this.#saveLogs();
    return error;
  }

  async #clear(): Promise<void> {
    await rm(this.#staging, { recursive: true, force: true });
    await mkdir(join(this.#staging, 'logs'), { recursive: true, mode: 0o700 });
  }

  async #transfer(): Promise<ApiError | null> {
    const { container, source, runner } = this.#platform;
    // Only a process shows an unusual configuration path or unit, and a repair ends that process.
    const seen = this.#earlier
      .map(valuesOf)
      .findLast((it) => it.has('pid') || it.get('foldersFrom') === 'volumes');
    const { config, unit, dataDir, dataLogDir } = source;
    const located = { config, unit, dataDir, dataLogDir, seen, peer: this.#request.peer, hasSource: true };
    const { startCheck, withData } = this.#request;
    const settings = { ...located, seenInputs: withData ? startCheck?.fingerprints : undefined };
    if (container === null) return this.#collectRunning(settings);
    const before = await container.status(runner);
    if (!before.ok) return before.error;
    if (before.value.startedAt !== null) {
      const error = await this.#collectRunning(settings);
      if (error === null) return null;
      // A helper reports the server as stopped, which is true only if a crash has ended the script.
      if (!(await hasEnded(container, before.value.startedAt, runner))) return error;
    }
    this.#watch.restart('creatingHelper');
    const helper = await container.helperShell(runner);
    if (!helper.ok) return helper.error;
    const copied = await container.readConfiguration?.(config ?? seen?.get('config'));
    const volumes = container.mounts.flatMap(({ path, isShared }) =>
      isShared ? posix.resolve('/', path) : [],
    );
    return this.#runScript([...helper.value, '-s', 'volumes'], { ...settings, ...copied, volumes });
  }

  async #collectRunning(settings: CollectSettings): Promise<ApiError | null> {
    const { startCheck: check, withData, inspector } = this.#request;
    const collect = (more?: CollectSettings) =>
      this.#runScript(this.#platform.shell([]), { ...settings, ...more });
    const error = await collect();
    if (error !== null || check === undefined || !withData) return error;
    return inspectNextStart(this.#platform, {
      name: this.#name,
      folder: this.#staging,
      check,
      inspector,
      collect,
      onScript: (kind) => this.#watch.restart(kind === 'trial' ? 'transferring' : 'reading'),
      onOutput: (output) => void this.#request.unanswered.read(output),
    });
  }

  async #runScript(command: Arguments, settings: CollectSettings): Promise<ApiError | null> {
    const { runner, source } = this.#platform;
    const [name, known, folder] = [this.#name, this.#known, this.#staging];
    const knownFiles = [...known].map(([file, { version }]) => `/${file}:${version}`);
    const { withData, newestSnapshots, startSnapshots, logSeconds, leftoverFolder } = this.#request;
    const knownLeftovers = leftoverFolder === undefined ? undefined : storedLeftovers(leftoverFolder, name);
    const extent = { withData, newestSnapshots, startSnapshots, logSeconds, knownLeftovers };
    const script = collectScript({ ...settings, ...extent, name, knownFiles });
    const onOutput = () => this.#watch.restart(withData ? 'transferring' : 'reading');
    this.#watch.restart('connecting');
    let bytes = 0;
    const onBytes = (count: number) => {
      bytes += count;
      if (bytes % progressBytes < count)
        runner.options.onProgress(messages.received({ name, size: sizeText(bytes) }));
    };
    await this.#clear();
    const result = await runner.run(command, {
      input: withMarker(script),
      read: (chunks) => unpack(afterMarker(chunks, onOutput), { folder, known, onBytes }),
    });
    const unanswered = this.#request.unanswered.read(result.output).map((text) => `missing=${text}\n`);
    if (result.exitCode !== null && existsSync(join(folder, 'result.txt'))) {
      await appendFile(join(folder, 'result.txt'), unanswered.join(''));
      return null;
    }
    const [, configs] = /has several servers\..*?: (.*)/.exec(problemOf(result)) ?? [];
    if (configs === undefined)
      return hostsErrors.notCollected({ name, problem: withLocalNetworkAdvice(problemOf(result)) });
    return hostsErrors.severalServers({
      name,
      sources: configs
        .split(/ (?=\/)/)
        .map((config) => formatSource({ ...source, config }))
        .join(' '),
    });
  }

  /** A container that has never run has no output, and the diagnosis reports a missing log itself. */
  async #saveLogs(): Promise<void> {
    const { container, runner } = this.#platform;
    for (const [age, command] of [...(container?.logs ?? [])].reverse().entries()) {
      const path = join(this.#staging, 'logs', age === 0 ? 'stdout.log' : `stdout.log.${age}`);
      const file = await open(path, 'w', 0o600);
      const { exitCode } = await runner.run(command, { file: file.fd }).finally(() => file.close());
      if (exitCode !== 0 || statSync(path).size === 0) await rm(path);
    }
  }

  async #writeManifest(error: ApiError | null): Promise<void> {
    const { manifest, source } = this.#platform;
    const stated = {
      ...manifest,
      ...formerState(this.#earlier.map(valuesOf)),
      name: this.#name,
      source: formatSource(source),
    };
    const failure = error && {
      failed: 'yes',
      silent: this.#watch.error === null ? undefined : 'yes',
      data: this.#request.withData || this.#watch.error ? 'incomplete' : undefined,
      missing: error.what,
    };
    for (const [entry, added] of [
      ['manifest.txt', stated],
      ['result.txt', failure ?? {}],
    ] as const) {
      const kept = manifestLines(readEntry(this.#staging, entry)).filter(([key]) => !(key in stated));
      const lines = [...kept, ...Object.entries(added)].flatMap(([key, value]) =>
        value === undefined ? [] : `${key}=${value}`.replaceAll('\n', ' '),
      );
      await writeFile(join(this.#staging, entry), [heading, ...lines, ''].join('\n'), { mode: 0o600 });
    }
  }

  #findOmission(collection: string): ApiError | null {
    const [name, values] = [this.#name, valuesOf(collection)];
    const problem = problemOf({
      exitCode: 1,
      output: linesOf(collection)
        .flatMap(([key, value]) => (key === 'missing' ? value : []))
        .slice(0, 3)
        .join(' '),
    });
    if (values.has('otherMount'))
      return hostsErrors.otherMount({ name, path: escapeControls(`${values.get('otherMount')}`) });
    const canUseSudo = this.#platform.container === null && !this.#platform.runner.options.sudo;
    if (values.has('unreadable') && canUseSudo) return hostsErrors.needsSudo({ name });
    // A file in a folder that the login cannot enter looks as if it were missing.
    const withSudo = (error: ApiError): ApiError =>
      canUseSudo && values.has('unprivileged')
        ? {
            ...error,
            todo: concatText`${messages.trySudo} ${error.todo}`,
            facts: { ...error.facts, mayNeedSudo: 'yes' },
          }
        : error;
    if (!values.has('config') && !values.has('dataDir'))
      return withSudo(
        hostsErrors.noServer({
          name,
          source: formatSource({
            ...this.#platform.source,
            ...(this.#platform.container === null
              ? { config: '/path/to/zoo.cfg' }
              : { dataDir: '/PATH', dataLogDir: '/PATH' }),
          }),
        }),
      );
    return this.#request.withData && values.get('data') !== 'complete'
      ? withSudo(hostsErrors.incomplete({ name, problem }))
      : null;
  }
}

/** How the server ran when it was first collected, so that a later process can be compared with it. */
function formerState(earlier: readonly ReadonlyMap<string, string>[]) {
  const first = earlier.find((it) => it.has('process'));
  if (first?.get('process') === 'stopped' || first?.has('wasStopped')) return { wasStopped: 'yes' };
  if (!first?.has('pid') || !first.has('startChecked')) return {};
  const keys = ['pid', 'jvmFlags', 'user', 'unit', 'supervisor'];
  const prefix = first.has('former_pid') ? 'former_' : '';
  const former = Object.fromEntries(keys.map((key) => [`former_${key}`, first.get(prefix + key)]));
  // A restart has shown the flags of the next start as pending changes, so the new process must have those.
  const checked = earlier.findLast(
    (it) => it.has('nextStart') && ['pid', 'startedAt'].every((key) => it.get(key) === first.get(key)),
  );
  const isPredicted = prefix === '' && checked !== undefined && !checked.has('startFailure');
  return isPredicted ? { ...former, former_jvmFlags: checked.get('nextFlags') } : former;
}

/** A platform reports the end of a process with a delay. */
async function hasEnded(container: Container, startedAt: string, runner: ProgramRunner): Promise<boolean> {
  for (let count = 0; count < statusPollsMax; count += 1) {
    const status = await container.status(runner);
    if (!status.ok || status.value.startedAt !== startedAt) return status.ok;
    await sleep(1_000);
  }
  return false;
}
