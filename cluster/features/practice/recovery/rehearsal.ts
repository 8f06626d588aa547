/** Installs the original files of an outage on the servers of a rehearsal, and checks a repair against them. */

import { constants, existsSync, renameSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type CommandInput, commandTimeoutMs } from '#api/commands.ts';
import { copyLoginOf } from '#api/copy-login.ts';
import type { Outcome } from '#api/errors.ts';
import type { RehearsalCheck, RehearsalView } from '#api/outage/rehearsal.ts';
import { withProperty } from '#base/properties.ts';
import { fail, ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import { heapOption, withHeapOption, withSystemProperty } from '#control/drivers/zookeeper/configuration.ts';
import { withCopyAccess } from '#control/drivers/zookeeper/copy-access.ts';
import { hostsOption } from '#control/drivers/zookeeper/hosts-file.ts';
import {
  readIfPresent,
  ServerDirectory,
  writeServerFile,
} from '#control/drivers/zookeeper/server-directory.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import type { JobOutput } from '#control/jobs/jobs.ts';
import { nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { ownerCredential } from '#engine/member/protocol/owner-key.ts';
import type { OutageRequest } from '#features/shared/rehearsal/outage-request.ts';
import { rehearsalErrors, rehearsalMessages } from '#i18n/messages/rehearsal.en.ts';
import type { RecoveryEnvironment } from './environment.ts';
import { type RehearsedServer, recoveryJobs } from './jobs.ts';

export type RehearsalSource = JobOutput<typeof recoveryJobs.prepareRehearsal> &
  Pick<OutageRequest, 'running'> & {
    /** Has the unchanged data directory of each member. */
    readonly originals: string;
    readonly onEnd: () => void;
  };

type Environment = Pick<
  RecoveryEnvironment,
  'ensembleStore' | 'memberProcesses' | 'offline' | 'view' | 'onChange'
>;

const electionTimeoutMs = 10_000;

const escapeValue = (text: string) =>
  text.replace(/[^ -~]|\\/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

function heapBytes(javaEnv: string): number {
  const [, amount = 0, unit = ''] = /(\d+)([kmg]?)$/.exec(heapOption(javaEnv)?.toLowerCase() ?? '') ?? [];
  return Number(amount) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit);
}

export class OutageRehearsal {
  readonly source: RehearsalSource;
  readonly #environment: Environment;
  /** With the configuration that Muster generated, which a reset restores. */
  readonly #servers: readonly {
    readonly directory: ServerDirectory;
    readonly configuration: string;
    readonly javaEnv: string;
  }[];

  constructor(source: RehearsalSource, environment: Environment) {
    this.source = source;
    this.#environment = environment;
    this.#servers = source.servers.map((server) => {
      const directory = new ServerDirectory(environment.ensembleStore.path, server.member);
      const { heapMiB, bufferBytes, initLimit } = source.needs;
      let generated = withProperty(directory.readConfigurationText() ?? '', 'initLimit', String(initLimit));
      // The collection of a stopped server cannot resolve a relative folder.
      if (source.running !== undefined)
        generated = withProperty(generated, 'dataDir', escapeValue(directory.folders.data));
      const javaEnv = withHeapOption(readIfPresent(directory.javaEnvFile) ?? '', `-Xmx${heapMiB}m`);
      return {
        directory,
        configuration: withCopyAccess(rehearsalConfiguration(generated, server), source),
        javaEnv: withSystemProperty(javaEnv, 'jute.maxbuffer', String(bufferBytes)),
      };
    });
  }

  view(): RehearsalView {
    return {
      servers: this.source.servers.map(({ listed: _listed, ...server }) => server),
      differences: [
        ...this.source.differences,
        rehearsalMessages.version({ version: this.#version }),
        rehearsalMessages.environment,
        ...(this.source.running === undefined ? [rehearsalMessages.allStarted] : []),
        rehearsalMessages.configuration,
        this.source.requiresLogin ? rehearsalMessages.loginRequired : rehearsalMessages.addressesIgnored,
        rehearsalMessages.resources({
          heap: this.source.needs.heapMiB,
          buffer: this.source.needs.bufferBytes,
        }),
      ],
    };
  }

  async reset({ start }: CommandInput<'rehearsal.reset'>): Outcome<null> {
    if (this.source.hasReconfiguration && !this.#ignoresLoggedAddresses)
      return fail(rehearsalErrors.unsafeRelease());
    const { memberProcesses } = this.#environment;
    const installed = await memberProcesses.whileAllDown(() => tryFileOperation(() => this.#install()));
    if (!installed.ok) return installed;
    if (start) await this.#startServers();
    return ok(null);
  }

  /** Servers with different server lists start one group at a time, because a joint election would end a split brain. */
  async #startServers(): Promise<void> {
    const { memberProcesses, view } = this.#environment;
    const { running, servers: all } = this.source;
    const wasRunning = (id: number | null) => running?.some((it) => it === id || all.length === 1) ?? true;
    const servers = all
      .filter(({ copy, originalId }) => copy !== null && wasRunning(originalId))
      .sort((a, b) => b.listed.length - a.listed.length);
    const listOf = ({ listed }: RehearsedServer) =>
      listed
        .map(({ member }) => member)
        .sort()
        .join();
    for (const [index, list] of [...new Set(servers.map(listOf))].entries()) {
      const deadlineMs = performance.now() + (index === 0 ? 0 : electionTimeoutMs);
      while (view().leader === null && performance.now() < deadlineMs)
        await nextChangeOrPoll(this.#environment);
      const group = servers.filter((server) => listOf(server) === list);
      // A server that fails to start is a part of the outage. Its state shows the reason.
      await Promise.all(group.map(({ member }) => memberProcesses.get(member)?.start()));
    }
  }

  check(): Outcome<RehearsalCheck> {
    const { view, offline, ensembleStore } = this.#environment;
    const servers = view()
      .members.map(({ id, process, report, clientPort }) => ({
        member: id,
        address: process.kind === 'up' && report?.serving ? `127.0.0.1:${clientPort}` : null,
      }))
      .filter(({ member, address }) => address !== null || this.source.servers[member - 1]?.copy !== null);
    const input = {
      originals: this.source.originals,
      unread: this.source.unread,
      servers,
      credential: ownerCredential(ensembleStore.record.secret),
    };
    return offline.run(recoveryJobs.checkRehearsal, input, {
      timeoutMs: commandTimeoutMs('rehearsal.check'),
    });
  }

  get #version(): string {
    return this.#environment.view().engineVersion ?? '';
  }

  /**
   * A server overwrites `/zookeeper/config` with its own list, but parses a `reconfig` transaction that it receives
   * from the leader. Older releases then connect to its addresses, and Java 8 resolves its names with DNS.
   */
  get #ignoresLoggedAddresses(): boolean {
    return (
      Number.parseInt(this.#version, 10) >= 3 &&
      this.#version.localeCompare('3.7', 'en', { numeric: true }) >= 0 &&
      this.#servers.every(({ javaEnv }) => javaEnv.includes(hostsOption))
    );
  }

  async #install(): Promise<void> {
    for (const { directory, configuration, javaEnv } of this.#servers) {
      const { data } = directory.folders;
      const [next, old] = [`${data}.next`, `${data}.old`];
      await Promise.all([next, old].map((path) => rm(path, { recursive: true, force: true })));
      await cp(join(this.source.originals, String(directory.id)), next, {
        recursive: true,
        mode: constants.COPYFILE_FICLONE,
      });
      // Monitoring runs in this process, so it never sees a missing or partial directory.
      if (existsSync(data)) renameSync(data, old);
      renameSync(next, data);
      await rm(old, { recursive: true, force: true });
      const current = readIfPresent(directory.javaEnvFile) ?? '';
      const isRaised = heapBytes(current) > heapBytes(javaEnv);
      writeServerFile(directory.configurationFile, configuration);
      writeServerFile(
        directory.javaEnvFile,
        isRaised ? withHeapOption(javaEnv, heapOption(current)) : javaEnv,
      );
    }
  }
}

/** Servers that the original did not list stay as comments, because no other file has the ports of their proxies. */
export function rehearsalConfiguration(
  generated: string,
  { member: own, listed }: Pick<RehearsedServer, 'member' | 'listed'>,
): string {
  // A purge at startup could delete the only valid snapshot.
  let text = withProperty(generated, 'autopurge.purgeInterval', '0');
  if (listed.length === 0) text = withProperty(text, 'standaloneEnabled', 'true');
  return text.replace(/^server\.(\d+)=.*/gm, (line, id) => {
    if (listed.length === 0 && Number(id) === own) return line;
    const server = listed.find(({ member }) => member === Number(id));
    if (server === undefined) return `#${line}`;
    return server.isObserver ? `${line}:observer` : line;
  });
}

export function rehearsalHandlers(
  rehearsal: OutageRehearsal | null,
  settings: { readonly copyCredential: string | null },
) {
  const refusal = fail(rehearsalErrors.notRehearsal());
  return {
    'rehearsal.login': async () => ok(copyLoginOf(settings.copyCredential)),
    'rehearsal.read': async () => ok(rehearsal?.view() ?? null),
    'rehearsal.check': async () => rehearsal?.check() ?? refusal,
    'rehearsal.reset': async (input) => rehearsal?.reset(input) ?? refusal,
    'rehearsal.end': async () => {
      if (rehearsal === null) return refusal;
      // The response is sent first.
      setImmediate(rehearsal.source.onEnd);
      return ok(null);
    },
  } satisfies Handlers;
}
