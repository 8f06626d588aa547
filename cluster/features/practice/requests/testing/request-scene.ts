/** A scripted ensemble whose clients have processes and send requests. */

import { type CommandOutput, parseOutput } from '#api/commands.ts';
import { dispatchCommand } from '#control/console-server/handlers.ts';
import { type Exchange, eventExchange } from '#engine/observation/exchange.ts';
import type { Tally } from '#engine/observation/tallies.ts';
import type { ConnectionReport } from '#engine/observation/traffic-report.ts';
import { requestsErrors } from '#i18n/messages/requests.en.ts';
import { Scene } from '../../account/testing/scene.ts';
import { requestHandlers } from '../handlers.ts';

type Name = keyof ReturnType<typeof requestHandlers>;

export class RequestScene extends Scene {
  readonly #openedAtMs = new Map<number, number>();

  /** Reports the state of a session's only connection, which is to member 1. */
  report(session: number, state: Partial<ConnectionReport> = {}): this {
    const openedAtMs = this.#openedAtMs.get(session) ?? this.nowMs;
    this.#openedAtMs.set(session, openedAtMs);
    return this.client(session, 1, { address: `127.0.0.1:${session}`, openedAtMs, ...state });
  }

  async open(session: number, pid: number | null, state: Partial<ConnectionReport> = {}): Promise<void> {
    if (pid !== null) this.owners.set(`127.0.0.1:${session}`, { pid, program: 'orders.py' });
    this.wait(10).report(session, state);
    await new Promise((resolve) => setImmediate(resolve));
  }

  close(session: number, state: Partial<ConnectionReport> = {}): this {
    return this.wait(10).report(session, { isClosing: true, closedAtMs: this.nowMs, ...state });
  }

  send(session: number, exchanges: readonly Partial<Exchange>[], counted: readonly Tally[] = []): this {
    const listed = exchanges.map((it) => ({
      ...eventExchange('getData', 'ok', this.nowMs),
      path: '/a',
      ...it,
    }));
    const origin = {
      session: String(session),
      role: 'application',
      address: `127.0.0.1:${session}`,
    } as const;
    const requests = [{ ...origin, listed, counted, pings: 0 }];
    return this.traffic({ record: { requests, stamps: new Float64Array(), isLast: false } });
  }

  /** Throws the error of a command that fails. */
  async ask<Command extends Name>(name: Command, input: object = {}): Promise<CommandOutput<Command>> {
    const result = await dispatchCommand(requestHandlers(this.service), { name, input }, () =>
      requestsErrors.unknownWrite(),
    );
    if (!result.ok) throw new Error(String(result.error.what));
    const parsed = parseOutput(name, result.value);
    if (!parsed.ok) throw new Error(String(parsed.error));
    return parsed.value;
  }

  /** The name of each listed client, with its numbers of live and of ended sessions. */
  async clientLines(): Promise<readonly string[]> {
    const { clients } = await this.ask('client.list');
    return clients.map(({ name, sessions, ended }) => `${name}: ${sessions.length} + ${ended?.count ?? 0}`);
  }
}
