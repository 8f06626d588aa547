/** Polls each server of a connection string with four-letter words. */
import type { RemoteServerStatus } from '../api/remote-status.ts';
import { formatServer } from '../base/connect-string.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { sendFourLetterWord } from '../client/four-letter-word.ts';
import type { ConnectionTarget } from './connection-target.ts';
import { isNotWhitelisted, parseReceivedPackets, parseServerState } from './server-stats.ts';

const responseTimeoutMs = 3_000;

export class ServerPoller {
  readonly #target: ConnectionTarget;
  /** Servers that disallow `mntr`. It is not sent to them again. */
  readonly #mntrDisallowed = new Set<number>();
  /** Each server's packet count at the previous poll. */
  readonly #received = new Map<number, { readonly packets: number; readonly atMs: number }>();
  #latest: readonly RemoteServerStatus[];

  constructor(target: ConnectionTarget) {
    this.#target = target;
    this.#latest = target.servers.map((server, index) => ({
      ...{ number: index + 1, address: formatServer(server), atMs: null },
      state: { kind: 'unknown' },
    }));
  }

  get latest(): readonly RemoteServerStatus[] {
    return this.#latest;
  }

  async poll(): Promise<void> {
    this.#latest = await Promise.all(
      this.#latest.map(async (status) => ({
        ...status,
        state: await this.#pollServer(status.number),
        atMs: Date.now(),
      })),
    );
  }

  async #pollServer(number: number): Promise<RemoteServerStatus['state']> {
    const srvr = await this.sendWord(number, 'srvr');
    if (!srvr.ok) return { kind: 'unreachable', problem: srvr.error.problem, words: srvr.error.message };
    const mntr = this.#mntrDisallowed.has(number) ? null : await this.sendWord(number, 'mntr');
    const mntrText = mntr?.ok === true ? mntr.value.text : null;
    if (mntrText !== null && isNotWhitelisted(mntrText)) this.#mntrDisallowed.add(number);
    const state = parseServerState(srvr.value, mntrText);
    if (state.kind !== 'answered') return state;
    return { ...state, perSecond: this.#rateOf(number, parseReceivedPackets(srvr.value.text)) };
  }

  #rateOf(number: number, packets: number): number | null {
    const now = { packets, atMs: performance.now() };
    const before = this.#received.get(number);
    this.#received.set(number, now);
    // The counter resets when a server restarts.
    if (before === undefined || packets < before.packets) return null;
    return ((packets - before.packets) * 1_000) / (now.atMs - before.atMs);
  }

  sendWord(number: number, word: string): ReturnType<typeof sendFourLetterWord> {
    const server = this.#target.servers[number - 1];
    return server === undefined
      ? Promise.resolve({
          ok: false,
          error: { problem: 'other', message: remoteMessages.unknownServer({ server: number }) },
        })
      : sendFourLetterWord(server, { word, tls: this.#target.tls, deadlineMs: responseTimeoutMs });
  }
}
