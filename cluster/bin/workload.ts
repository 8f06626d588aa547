/** The workload client process. It is controlled over IPC and exits when the supervisor disconnects. */
import type { OtherWrite } from '#api/workload/workload.ts';
import { unreachable } from '#base/assert.ts';
import { connectParent, type Parent } from '#engine/member/protocol/parent.ts';
import { type Load, runLoad } from '#features/practice/faults/worker/loads/load.ts';
import {
  type ClientsCommand,
  type ClientsMessage,
  parseClientsCommand,
} from '#features/shared/workload/messages.ts';
import { launchWorkload, type Workload } from '#features/shared/workload/worker/workload.ts';
import { LocalizedError } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';

/** Time for a load to delete its znodes on shutdown. Any that remain are left behind. */
const stopTimeoutMs = 10_000;
const sessionsPeriodMs = 500;

type MessageOf<Kind extends ClientsCommand['kind']> = Extract<ClientsCommand, { readonly kind: Kind }>;

class WorkloadProgram {
  readonly #parent: Parent<ClientsMessage>;
  #workload: Workload | null = null;
  #load: Load | null = null;
  #onOtherWrites: ((writes: readonly OtherWrite[]) => void) | null = null;

  constructor() {
    const parent = connectParent<ClientsCommand, ClientsMessage>({
      parse: parseClientsCommand,
      message: (message) => this.#handle(message),
      invalidMessage: (problem) => void this.fail(`invalid message from the supervisor: ${problem}`),
      disconnected: () => process.exit(0),
    });
    if (parent === null) {
      process.stderr.write('These clients are started by a supervisor: run `muster workload start`.\n');
      process.exit(1);
    }
    this.#parent = parent;
  }

  /** Reports a fatal error and exits. */
  async fail(problem: DisplayText): Promise<void> {
    process.stderr.write(`${problem}\n`);
    const summary = typeof problem === 'string' ? (problem.split('\n')[0] ?? '') : problem;
    await this.#parent.sendLast({ kind: 'failed', problem: summary });
    process.exit(1);
  }

  #handle(message: ClientsCommand): void {
    switch (message.kind) {
      case 'begin':
        this.#start(message).catch((failure: unknown) =>
          failure instanceof LocalizedError ? this.fail(failure.text) : crash(failure),
        );
        break;
      case 'beginLoad':
        this.#load = runLoad(message.load, message.servers);
        setInterval(() => this.#reportSessions(), sessionsPeriodMs);
        void this.#parent.send({ kind: 'begun' });
        break;
      case 'setServers':
        this.#workload?.setServers(message.servers);
        this.#load?.setServers(message.servers);
        break;
      case 'setPaused':
        if (this.#workload !== null) this.#workload.isPaused = message.isPaused;
        break;
      case 'judge':
        void this.#verify(message);
        break;
      case 'otherWrites':
        this.#onOtherWrites?.(message.writes);
        break;
      case 'end':
        void this.#stop();
        break;
      default:
        unreachable(message);
    }
  }

  #reportSessions(): void {
    const ids = (this.#load?.clients() ?? []).map(({ exactSessionId }) => BigInt.asUintN(64, exactSessionId));
    void this.#parent.send({ kind: 'sessions', ids: ids.filter((id) => id !== 0n).map(String) });
  }

  async #stop(): Promise<void> {
    setTimeout(() => process.exit(0), stopTimeoutMs);
    await Promise.all([this.#load?.stop(), this.#workload?.abort()]);
    process.exit(0);
  }

  async #start({ request, servers, historyFile, remote, readBarrier }: MessageOf<'begin'>): Promise<void> {
    this.#workload = await launchWorkload({
      request,
      servers,
      historyFile,
      remote,
      readBarrier,
      onSecond: (second, totals, requests) =>
        void this.#parent.send({ kind: 'second', second, totals, requests }),
    });
    await this.#parent.send({ kind: 'begun' });
  }

  async #verify({ members, ...cuts }: MessageOf<'judge'>): Promise<void> {
    if (this.#workload === null) return;
    const readOtherWrites = (root: string) =>
      new Promise<readonly OtherWrite[]>((resolve) => {
        this.#onOtherWrites = resolve;
        void this.#parent.send({ kind: 'treesRead', root });
      });
    const verdict = await this.#workload.stopAndCheck(members, { ...cuts, readOtherWrites });
    this.#workload = null;
    await this.#parent.send({ kind: 'verdict', verdict });
  }
}

// Ctrl-C reaches the whole process group; the supervisor coordinates the shutdown.
process.on('SIGINT', () => undefined);
process.on('SIGHUP', () => undefined);
const program = new WorkloadProgram();
const crash = (failure: unknown) =>
  void program.fail(failure instanceof Error ? (failure.stack ?? failure.message) : String(failure));
process.on('uncaughtException', crash);
