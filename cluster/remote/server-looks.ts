/** Polls each server of a connection string with four-letter words. */
import type { ServerLook } from '../api/connections.ts';
import { formatServer } from '../base/connect-string.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { askWord } from '../ops/inspect/ask-word.ts';
import type { ConnectionTarget } from './connection-target.ts';
import { isWithheld, receivedIn, stateOf } from './server-facts.ts';

const answerMs = 3_000;

export class ServerLooks {
  readonly #way: ConnectionTarget;
  /** Servers that disallow `mntr`. It is not sent to them again. */
  readonly #withholding = new Set<number>();
  /** Each server's packet count at the previous poll. */
  readonly #received = new Map<number, { readonly packets: number; readonly atMs: number }>();
  #latest: readonly ServerLook[];

  constructor(way: ConnectionTarget) {
    this.#way = way;
    this.#latest = way.servers.map((server, at) => ({
      ...{ number: at + 1, address: formatServer(server), atMs: null },
      state: { kind: 'unknown' },
    }));
  }

  get latest(): readonly ServerLook[] {
    return this.#latest;
  }

  async look(): Promise<void> {
    this.#latest = await Promise.all(
      this.#latest.map(async (known) => ({
        ...known,
        state: await this.#ask(known.number),
        atMs: Date.now(),
      })),
    );
  }

  async #ask(number: number): Promise<ServerLook['state']> {
    const srvr = await this.ask(number, 'srvr');
    if (!srvr.ok) return { kind: 'unreachable', ...srvr.error };
    const mntr = this.#withholding.has(number) ? null : await this.ask(number, 'mntr');
    const more = mntr?.ok === true ? mntr.value.text : null;
    if (more !== null && isWithheld(more)) this.#withholding.add(number);
    const state = stateOf(srvr.value, more);
    if (state.kind !== 'answered') return state;
    return { ...state, perSecond: this.#rateOf(number, receivedIn(srvr.value.text)) };
  }

  #rateOf(number: number, packets: number): number | null {
    const now = { packets, atMs: performance.now() };
    const before = this.#received.get(number);
    this.#received.set(number, now);
    // The counter resets when a server restarts.
    if (before === undefined || packets < before.packets) return null;
    return ((packets - before.packets) * 1_000) / (now.atMs - before.atMs);
  }

  ask(number: number, word: string): ReturnType<typeof askWord> {
    const server = this.#way.servers[number - 1];
    return server === undefined
      ? Promise.resolve({
          ok: false,
          error: { problem: 'other', words: remoteMessages.unknownServer({ server: number }) },
        })
      : askWord(server, { word, tls: this.#way.tls, deadlineMs: answerMs });
  }
}
