/** Looks up the processes of new connections, in batches and within a small share of the supervisor's time. */

import { pidExists, processStart } from '#control/supervisor/process-identity.ts';
import { type ClientProcess, findOwners } from './find-owners.ts';
import { portOf } from './linux-sockets.ts';

/** The searches take at most this share of a processor, after a first `burstMs`. */
const timeShare = 0.04;
const burstMs = 300;
const likelyMax = 8;
const waitingMax = 20_000;

export interface ClientProcesses {
  /** Resolves with null if the system does not tell. */
  ownerOf(address: string, isOpen: () => boolean): Promise<ClientProcess | null>;
  hasExited(pid: number): boolean;
}

interface Lookup {
  readonly address: string;
  isOpen(): boolean;
  resolve(owner: ClientProcess | null): void;
}

export class ProcessLookup implements ClientProcesses {
  #waiting: Lookup[] = [];
  #likely: readonly number[] = [];
  #isBusy = false;
  /** The time at which the searches so far will have been paid for. */
  #paidAtMs = Number.NEGATIVE_INFINITY;
  readonly #run: (task: () => Promise<void>) => void;

  constructor(run: (task: () => Promise<void>) => void) {
    this.#run = run;
  }

  ownerOf(address: string, isOpen: () => boolean): Promise<ClientProcess | null> {
    if (this.#waiting.length >= waitingMax) return Promise.resolve(null);
    return new Promise((resolve) => {
      this.#waiting.push({ address, isOpen, resolve });
      this.#schedule();
    });
  }

  hasExited(pid: number): boolean {
    // Only Linux tells cheaply whether a process that still has its pid has ended.
    return process.platform === 'linux' ? processStart(pid) === null : !pidExists(pid);
  }

  #schedule(): void {
    if (this.#isBusy || this.#waiting.length === 0) return;
    this.#isBusy = true;
    const delayMs = this.#paidAtMs - burstMs / timeShare - performance.now();
    const search = () => this.#run(() => this.#search());
    if (delayMs > 0) setTimeout(search, delayMs).unref();
    else queueMicrotask(search);
  }

  async #search(): Promise<void> {
    const batch = this.#waiting.splice(0);
    const open = batch.filter(({ isOpen }) => isOpen());
    const [startedAtMs, usage] = [performance.now(), process.cpuUsage()];
    try {
      if (open.length === 0) {
        for (const { resolve } of batch) resolve(null);
        return;
      }
      const found = findOwners(
        open.map(({ address }) => address),
        this.#likely,
      );
      // The search of Linux has ended by now, and the other systems have started a program.
      const { user, system } = process.cpuUsage(usage);
      const costMs = process.platform === 'linux' ? (user + system) / 1_000 : 20;
      this.#paidAtMs = Math.max(this.#paidAtMs, startedAtMs) + costMs / timeShare;
      const owners = await found;
      const pids = [...owners.values()].map(({ pid }) => pid);
      this.#likely = [...new Set([...pids, ...this.#likely])].slice(0, likelyMax);
      for (const { address, resolve } of batch) resolve(owners.get(portOf(address)) ?? null);
    } finally {
      this.#isBusy = false;
      this.#schedule();
    }
  }
}
