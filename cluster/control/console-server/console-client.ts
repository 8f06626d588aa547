/**
 * The Node client for the console API, used by the CLI. Building the API's schemas takes several times as long as
 * starting Node, so the client loads them only for a slow command or a server of another version.
 */

import { WebSocket } from 'ws';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { ClientMessage, ServerMessage } from '#api/messages.ts';
import {
  apiRevision,
  closeCodes,
  defaultTimeoutMs,
  privateMessageBytesMax,
  protocolVersion,
  socketPath,
} from '#api/protocol.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { apiFailure } from './failures.ts';

export interface ConsoleClient {
  /** Timeouts and disconnects resolve as failed results. */
  command<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ): Promise<Result<CommandOutput<Name>, ApiError>>;
  close(): void;
}

export interface ConsoleClientOptions {
  /** `http://127.0.0.1:PORT/` */
  readonly url: string;
  readonly token: string;
  readonly connectTimeoutMs: number;
  /** Overrides the timeout that each command declares. */
  readonly commandTimeoutMs?: number;
  /** A client that translates or words the messages in its results passes `restoreMessages`. */
  readonly revive?: (json: unknown) => unknown;
}

type CommandResult = Result<unknown, ApiError>;

export interface ConnectFailure {
  /** `gone`: the console is no longer at this address. `silent`: the connection timed out. */
  readonly kind: 'gone' | 'silent';
  readonly why: string;
}

type Connection = Result<ConsoleClient, ConnectFailure>;

/** Retries until `connectTimeoutMs` expires if authentication times out, as it can on a busy machine. */
export async function connectConsole(options: ConsoleClientOptions): Promise<Connection> {
  const { connectTimeoutMs } = options;
  const deadlineMs = performance.now() + connectTimeoutMs;
  for (let leftMs = connectTimeoutMs; leftMs > 0; leftMs = deadlineMs - performance.now()) {
    const connection = await connectOnce(options, leftMs);
    if (connection !== 'timedOut') return connection;
  }
  return fail({ kind: 'silent', why: `no response within ${connectTimeoutMs} ms` });
}

function connectOnce(options: ConsoleClientOptions, timeoutMs: number): Promise<Connection | 'timedOut'> {
  const socket = new WebSocket(new URL(socketPath, options.url), {
    maxPayload: privateMessageBytesMax,
    perMessageDeflate: false,
  });
  const pending = new Map<number, (response: CommandResult) => void>();

  return new Promise((resolve) => {
    const deadline = setTimeout(() => {
      resolve('timedOut');
      socket.terminate();
    }, timeoutMs);

    function handleClose(cause: string): void {
      clearTimeout(deadline);
      resolve(fail({ kind: 'gone', why: cause }));
      for (const respond of pending.values()) respond(connectionLost(cause));
      pending.clear();
    }

    function handleMessage(message: ServerMessage): void {
      if (message.kind === 'welcome') {
        clearTimeout(deadline);
        resolve(
          ok(
            createClient(socket, {
              pending,
              commandTimeoutMs: options.commandTimeoutMs,
              isValidatedByServer: message.validatesOutputs === true,
            }),
          ),
        );
      }
      if (message.kind === 'result') pending.get(message.id)?.(ok(message.output));
      if (message.kind === 'failure') pending.get(message.id)?.(fail(message.error));
    }

    socket.on('open', () =>
      send(socket, {
        kind: 'authenticate',
        token: options.token,
        protocol: protocolVersion,
        api: apiRevision,
      }),
    );
    socket.on('message', (data) => {
      const message = readMessage(String(data), options.revive);
      if (message !== null) handleMessage(message);
      else socket.terminate();
    });
    socket.on('error', (failure) => handleClose(failure.message));
    socket.on('close', (code, reason) => {
      if (code === closeCodes.late) resolve('timedOut');
      handleClose(reason.length > 0 ? String(reason) : `closed with code ${code}`);
    });
  });
}

function createClient(
  socket: WebSocket,
  options: {
    readonly pending: Map<number, (response: CommandResult) => void>;
    readonly commandTimeoutMs: number | undefined;
    readonly isValidatedByServer: boolean;
  },
): ConsoleClient {
  const { pending } = options;
  let lastId = 0;

  function request(name: CommandName, input: unknown): Promise<CommandResult> {
    // The close event may already have fired, so the request would only time out.
    if (socket.readyState !== WebSocket.OPEN) return Promise.resolve(connectionLost('socket already closed'));
    lastId += 1;
    const id = lastId;
    return new Promise((resolve) => {
      const firstWaitMs = options.commandTimeoutMs ?? defaultTimeoutMs;
      let timer = setTimeout(() => void extendOrExpire(), firstWaitMs);
      const respond = (response: CommandResult): void => {
        clearTimeout(timer);
        pending.delete(id);
        resolve(response);
      };
      async function extendOrExpire(): Promise<void> {
        const timeoutMs =
          options.commandTimeoutMs ?? (await import('#api/commands.ts')).commandTimeoutMs(name);
        const timedOut = fail(apiFailure('deadline', `No response to ${name} within ${timeoutMs} ms.`));
        if (pending.has(id)) timer = setTimeout(() => respond(timedOut), timeoutMs - firstWaitMs);
      }
      pending.set(id, respond);
      send(socket, { kind: 'command', id, name, input });
    });
  }

  return {
    async command(name, input) {
      const response = await request(name, input);
      if (!response.ok) return response;
      if (options.isValidatedByServer) return ok(response.value as CommandOutput<typeof name>);
      const { validateOutput } = await import('./validate-output.ts');
      return validateOutput(name, response.value);
    },
    close: () => socket.close(),
  };
}

/** The envelope is the same in all versions. Returns null for text that is not a message. */
function readMessage(text: string, revive = (json: unknown) => json): ServerMessage | null {
  try {
    const message = Object(revive(JSON.parse(text)));
    return typeof message.kind === 'string' ? message : null;
  } catch {
    return null;
  }
}

function connectionLost(cause: string): CommandResult {
  return fail(apiFailure('outcomeUnknown', `Lost the connection to the console: ${cause}.`));
}

function send(socket: WebSocket, message: ClientMessage): void {
  socket.send(JSON.stringify(message));
}
