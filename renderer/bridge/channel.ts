/**
 * The WebSocket connection to the console server: authentication, commands with timeouts, subscriptions and
 * automatic reconnection.
 */
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import {
  type ClientMessage,
  type ConsolePurpose,
  parseServerMessage,
  type ServerMessage,
} from '#api/messages.ts';
import { closeCodes, protocolVersion } from '#api/protocol.ts';
import type { View } from '#api/views.ts';
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import { bridgeMessages } from '#i18n/messages/bridge.en.ts';
import { type Failure, toFailure } from '#renderer/store/failure.ts';
import type { BrowserContext, Socket } from './browser-context.ts';
import { PendingCommands } from './pending-commands.ts';
import { Subscriptions, type ViewUpdate } from './subscriptions.ts';

const retryMinMs = 250;
const retryMaxMs = 5_000;

const handshakeTimeoutMs = 5_000;

/** The server is probed after this much idle time, and has the same time to respond. */
const idleTimeoutMs = 5_000;

export interface Welcome {
  readonly instance: string;
  readonly dataFolder: string;
  readonly purpose: ConsolePurpose;
  readonly startedAtMs: number;
  readonly nowMs: number;
}

export interface ChannelListener {
  opened(welcome: Welcome): void;
  /** The connection closed. The next attempt follows after `retryMs`. */
  lost(details: { readonly closing: boolean; readonly retryMs: number }): void;
  /** The server dropped updates because this client was too slow. A snapshot follows. */
  updatesDropped(): void;
  /** The token was rejected. The channel does not retry. */
  tokenRejected(): void;
}

interface ChannelOptions {
  readonly token: string;
  readonly context: BrowserContext;
  readonly listener: ChannelListener;
  /** Decides whether a command may be sent. By default all are allowed. */
  readonly approve?: (name: CommandName, input: unknown) => true | Promise<boolean>;
  readonly onSuccess?: (name: CommandName) => void;
}

type Phase = 'connecting' | 'welcomed' | 'waiting' | 'closed';

/** Connects on construction and reconnects until it is closed or the token is rejected. */
export class Channel {
  readonly #options: ChannelOptions;
  readonly #pending: PendingCommands;
  readonly #subscriptions: Subscriptions;
  #phase: Phase = 'connecting';
  #socket: Socket | null = null;
  #lastId = 0;
  #attempts = 0;
  #readOnly = false;
  #stopTimer: Stop = () => undefined;

  constructor(options: ChannelOptions) {
    this.#options = options;
    this.#pending = new PendingCommands(options.context);
    this.#subscriptions = new Subscriptions({
      nextId: () => this.#nextId(),
      send: () => (this.#phase === 'welcomed' ? (message) => this.#send(message) : null),
    });
    this.#connect();
  }

  /** Never rejects or hangs. Fails with `notConnected` while disconnected. */
  command<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ): Promise<Result<CommandOutput<Name>, Failure>> {
    const approved = this.#options.approve?.(name, input) ?? true;
    if (approved === true) return this.#request(name, input);
    const what = bridgeMessages.notConfirmed;
    return approved.then((isApproved) =>
      isApproved ? this.#request(name, input) : fail({ code: 'notConfirmed', what } as const),
    );
  }

  #request<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ): Promise<Result<CommandOutput<Name>, Failure>> {
    if (this.#phase !== 'welcomed') {
      const what = bridgeMessages.notConnected;
      return Promise.resolve(fail({ code: 'notConnected', what } as const));
    }
    const id = this.#nextId();
    const response = this.#pending.waitFor(id, name);
    this.#send({ kind: 'command', id, name, input });
    void response.then(({ ok }) => ok && this.#options.onSuccess?.(name));
    return response;
  }

  /** `view` is called on each reconnect, so it can supply a resume position. */
  subscribe(view: () => View, listener: (update: ViewUpdate) => void): Stop {
    return this.#subscriptions.add(view, listener);
  }

  /** Asks the server to reject writes from this client. Persists across reconnects. */
  setReadOnly(readOnly: boolean): void {
    this.#readOnly = readOnly;
    if (this.#phase === 'welcomed') this.#send({ kind: 'restrict', readOnly });
  }

  close(): void {
    this.#phase = 'closed';
    this.#stopTimer();
    this.#socket?.close();
  }

  #connect(): void {
    this.#phase = 'connecting';
    const { context, token } = this.#options;
    const socket = context.connect({
      opened: () => this.#send({ kind: 'authenticate', token, protocol: protocolVersion }),
      received: (text) => this.#socket === socket && this.#receive(text),
      closed: (code) => this.#socket === socket && this.#handleDisconnect(code),
    });
    this.#socket = socket;
    this.#setTimer(handshakeTimeoutMs, () => this.#drop());
  }

  /** Abandons an unresponsive socket without waiting for the close handshake. */
  #drop(): void {
    const socket = this.#socket;
    this.#handleDisconnect(1006);
    socket?.close();
  }

  #handleDisconnect(code: number): void {
    const wasClosed = this.#phase === 'closed';
    this.#phase = 'waiting';
    this.#socket = null;
    this.#stopTimer();
    this.#subscriptions.clearIds();
    this.#pending.failAll({ code: 'outcomeUnknown', what: bridgeMessages.connectionLost });
    if (wasClosed || code === closeCodes.notAuthenticated) {
      this.#phase = 'closed';
      if (!wasClosed) this.#options.listener.tokenRejected();
      return;
    }
    const retryMs = retryDelay(this.#attempts, this.#options.context.random());
    this.#attempts += 1;
    this.#setTimer(retryMs, () => this.#connect());
    this.#options.listener.lost({ closing: code === closeCodes.closing, retryMs });
  }

  #receive(text: string): void {
    const message = parseServerMessage(text, restoreMessages);
    // Probably an incompatible server version. Reconnect in case the server gets replaced.
    if (!message.ok) return this.#drop();
    if (this.#phase === 'welcomed') this.#resetIdleTimer();
    this.#handle(message.value);
  }

  #handle(message: ServerMessage): void {
    switch (message.kind) {
      case 'welcome':
        return this.#handleWelcome(message);
      case 'result':
        return this.#pending.settle(message.id, ok(message.output));
      case 'failure': {
        const failure = toFailure(message.error);
        this.#pending.settle(message.id, fail(failure));
        return this.#subscriptions.reportFailure(message.id, failure);
      }
      case 'snapshot':
        return this.#subscriptions.update(message, { kind: 'snapshot', content: message.content });
      case 'delta':
        return this.#subscriptions.update(message, { kind: 'delta', content: message.content });
      case 'gap':
        this.#options.listener.updatesDropped();
        return this.#subscriptions.update(message, null);
      case 'viewError':
        return this.#subscriptions.update(message, {
          kind: 'viewError',
          failure: toFailure(message.error),
        });
      // These errors have no request id, so there is no caller to notify.
      case 'error':
        return;
      default:
        return unreachable(message);
    }
  }

  #handleWelcome(welcome: Welcome): void {
    this.#phase = 'welcomed';
    this.#attempts = 0;
    // Sent first, so that no write can precede the restriction after a reconnect.
    if (this.#readOnly) this.#send({ kind: 'restrict', readOnly: true });
    this.#resetIdleTimer();
    this.#options.listener.opened(welcome);
    this.#subscriptions.startAll();
  }

  /** A hung server keeps its socket open, so detecting it requires a probe. */
  #resetIdleTimer(): void {
    this.#setTimer(idleTimeoutMs, () => {
      this.#setTimer(idleTimeoutMs, () => this.#drop());
      const input = { after: Number.MAX_SAFE_INTEGER };
      this.#send({ kind: 'command', id: this.#nextId(), name: 'timeline.read', input });
    });
  }

  #send(message: ClientMessage): void {
    this.#socket?.send(JSON.stringify(message));
  }

  #setTimer(delayMs: number, run: () => void): void {
    this.#stopTimer();
    this.#stopTimer = this.#options.context.after(delayMs, run);
  }

  #nextId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }
}

/** Exponential backoff with ±25% jitter, so that consoles do not all reconnect at once. */
function retryDelay(attempts: number, random: number): number {
  return Math.round(Math.min(retryMaxMs, retryMinMs * 2 ** attempts) * (0.75 + random / 2));
}
