/**
 * Runs an ensemble's proxies in a child process that does nothing else, so that no work of the supervisor or the
 * console server delays the traffic. If the process exits, a new one takes over its ports and faults.
 */

import { dirname, join } from 'node:path';
import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import { fail, ok } from '#base/result.ts';
import { proxyFiles } from '#control/supervisor/data-folder.ts';
import { deferred } from '#control/supervisor/deferred.ts';
import { MemberRequests } from '#control/supervisor/member-requests.ts';
import { deleteProcessRecord, recordProcess } from '#control/supervisor/process-record.ts';
import type { SpawnedProcess } from '#control/supervisor/spawn-port.ts';
import type { SupervisorOptions } from '#control/supervisor/supervisor-options.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { errorText } from '#i18n/error.ts';
import { zookeeperErrors } from '#i18n/messages/zookeeper.en.ts';
import type { ProxyCommand, ProxyConfiguration, ProxyMessage, ProxyResponse } from './proxy-messages.ts';

const responseTimeoutMs = 30_000;

export type ProxyHost = Pick<SupervisorOptions, 'spawn' | 'memberModule' | 'dataFolder'>;

export class ProxyProcess {
  readonly #host: ProxyHost;
  readonly #configuration: ProxyConfiguration;
  readonly #requests = new MemberRequests<ProxyResponse>();
  readonly #noResponse: ApiError;
  /** The commands that are still in effect, which a new process receives again. */
  readonly #serverCommands = new Map<number, ProxyCommand[]>();
  #faultsCommand: ProxyCommand = { kind: 'setFaults', faults: {} };
  #child: { readonly process: SpawnedProcess; readonly exited: Promise<void> } | null = null;
  #restarting: Promise<void> | null = null;
  #isClosed = false;
  onTraffic: ((report: TrafficReport) => void) | null = null;

  constructor(host: ProxyHost, configuration: ProxyConfiguration) {
    this.#host = host;
    this.#configuration = configuration;
    this.#noResponse = zookeeperErrors.proxiesUnresponsive({ file: proxyFiles(host.dataFolder).outputFile });
  }

  /** Leaves no process running if it fails. */
  async start(): Outcome<null> {
    const started = await this.#launch().catch((failure: unknown) =>
      fail(zookeeperErrors.proxiesNotStarted({ problem: errorText(failure) })),
    );
    if (!started.ok) await this.#kill();
    return started;
  }

  serverStarted(id: number): void {
    const command = { kind: 'serverStarted', id } as const;
    this.#serverCommands.set(id, [command]);
    void this.#send(command);
  }

  async serverReady(id: number, targetPort: number): Promise<void> {
    const command = { kind: 'serverReady', id, targetPort } as const;
    this.#serverCommands.get(id)?.push(command);
    await this.#send(command);
  }

  serverExited(id: number): void {
    this.#serverCommands.delete(id);
    void this.#send({ kind: 'serverExited', id });
  }

  async setFaults(faultsOf: (id: number) => MemberFaults): Outcome<null> {
    const faults = Object.fromEntries(this.#configuration.members.map(({ id }) => [id, faultsOf(id)]));
    this.#faultsCommand = { kind: 'setFaults', faults };
    const response = await this.#send(this.#faultsCommand);
    return response.ok ? ok(null) : response;
  }

  /** Proxies that do not respond forward nothing either, so their links are reported as silent. */
  async linksOf(id: number): Promise<MemberReport['links']> {
    const response = await this.#send({ kind: 'readLinks', id });
    if (response.ok && response.value.links !== undefined) return response.value.links;
    return this.#configuration.members
      .filter((peer) => peer.id !== id)
      .map((peer) => ({ id: peer.id, heardMsAgo: null, roundTripMs: null, losses: 0 }));
  }

  /** The ports are free afterwards. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#restarting;
    await this.#kill();
  }

  async #launch(): Outcome<null> {
    const { spawn, memberModule, dataFolder } = this.#host;
    const { outputFile, processFile } = proxyFiles(dataFolder);
    const exited = deferred();
    const spawned = await spawn.spawn(
      { modulePath: join(dirname(memberModule), 'proxies.js'), args: [], outputFile },
      {
        message: (value) => {
          const message = value as ProxyMessage;
          if ('traffic' in message) this.onTraffic?.(message.traffic);
          else this.#requests.handleResponse(message);
        },
        exited: () => {
          this.#child = null;
          this.#requests.failAll(this.#noResponse);
          deleteProcessRecord(processFile);
          exited.resolve();
        },
      },
    );
    if (!spawned.ok) return fail(zookeeperErrors.proxiesNotStarted({ problem: spawned.error }));
    this.#child = { process: spawned.value, exited: exited.promise };
    recordProcess(processFile, spawned.value.pid);
    // The faults precede the listeners, so that no connection crosses a partition.
    const commands: readonly ProxyCommand[] = [
      { kind: 'configure', ...this.#configuration },
      this.#faultsCommand,
      ...[...this.#serverCommands.values()].flat(),
    ];
    const responses = await Promise.all(commands.map((command) => this.#send(command)));
    if (responses.some((response) => !response.ok)) return fail(this.#noResponse);
    void exited.promise.then(() => {
      if (!this.#isClosed) this.#restarting = this.#restart();
    });
    return ok(null);
  }

  async #restart(): Promise<void> {
    const { outputFile } = proxyFiles(this.#host.dataFolder);
    process.emitWarning(`The proxy process exited and is being restarted. Its output is in ${outputFile}.`);
    const started = await this.start();
    if (!started.ok) process.emitWarning(`${started.error.what} ${started.error.todo}`);
  }

  /** The process has nothing to save. */
  async #kill(): Promise<void> {
    this.#child?.process.signal('SIGKILL');
    await this.#child?.exited;
  }

  /** A command that fails here takes effect later: a slow process still reads it, and a new one receives it again. */
  async #send(command: ProxyCommand): Outcome<ProxyResponse> {
    const child = this.#child;
    if (child === null) return fail(this.#noResponse);
    return this.#requests.send((request) => child.process.send({ ...command, request }), {
      timeoutMs: responseTimeoutMs,
      error: this.#noResponse,
    });
  }
}
