/** Handles the commands and subscriptions of an authenticated client, and limits their number. */

import { isCommandName, isWriteCommand } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { ClientMessage } from '#api/messages.ts';
import { unreachable } from '#base/assert.ts';
import { consoleCommandsMax, consoleSubscriptionsMax } from '#base/limits.ts';
import { fail } from '#base/result.ts';
import { attachMessageKeys, restoreMessages } from '#i18n/envelope.ts';
import { termText } from '#i18n/message.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import type { Backend } from './backend.ts';
import { apiFailure } from './failures.ts';
import type { Outbox } from './outbox.ts';
import { type FeedSink, openSubscription, type Subscription } from './subscription.ts';
import { validateOutput } from './validate-output.ts';

type MessageOf<Kind extends ClientMessage['kind']> = Extract<ClientMessage, { readonly kind: Kind }>;

export interface ClientSession {
  handle(message: Exclude<ClientMessage, MessageOf<'authenticate'>>): void;
  /** The client has caught up with what was sent. */
  drained(): void;
  stop(): void;
}

/** The output as a client reads it from JSON, with its messages restored. */
function asReceived(output: unknown): unknown {
  return Object(restoreMessages(JSON.parse(JSON.stringify(attachMessageKeys({ output }))))).output;
}

export function createClientSession(options: {
  readonly backend: Backend;
  readonly outbox: Outbox;
  readonly validatesOutputs: () => boolean;
  readonly onDefect: (error: unknown) => void;
}): ClientSession {
  const { backend, outbox } = options;
  const subscriptions = new Map<number, Subscription>();
  const pendingCommands = new Set<number>();
  let readOnly = false;

  async function runCommand({ id, name, input }: MessageOf<'command'>): Promise<void> {
    const refusal =
      checkRequest({ id, activeIds: pendingCommands, max: consoleCommandsMax, kind: 'command' }) ??
      (readOnly ? rejectIfWrite(name) : null);
    if (refusal !== null) {
      outbox.send({ kind: 'failure', id, error: refusal });
      return;
    }
    pendingCommands.add(id);
    const executed = await backend.execute({ name, input }).catch((error: unknown) => {
      options.onDefect(error);
      return fail(apiFailure('internal', serverMessages.commandFailed({ name, error: String(error) })));
    });
    pendingCommands.delete(id);
    const outcome =
      executed.ok && options.validatesOutputs() && isCommandName(name)
        ? validateOutput(name, asReceived(executed.value))
        : executed;
    if (outcome.ok) outbox.send({ kind: 'result', id, output: outcome.value });
    else outbox.send({ kind: 'failure', id, error: outcome.error });
  }

  function subscribe({ id, view }: MessageOf<'subscribe'>): void {
    const refusal = checkRequest({
      id,
      activeIds: subscriptions,
      max: consoleSubscriptionsMax,
      kind: 'subscription',
    });
    if (refusal !== null) {
      outbox.send({ kind: 'failure', id, error: refusal });
      return;
    }
    const open = (sink: FeedSink) => backend.openFeed(view, sink);
    subscriptions.set(id, openSubscription(id, { outbox, openFeed: open }));
  }

  function unsubscribe({ id }: MessageOf<'unsubscribe'>): void {
    subscriptions.get(id)?.stop();
    subscriptions.delete(id);
  }

  return {
    handle(message) {
      switch (message.kind) {
        case 'command':
          void runCommand(message);
          return;
        case 'restrict':
          readOnly = message.readOnly;
          return;
        case 'subscribe':
          subscribe(message);
          return;
        case 'unsubscribe':
          unsubscribe(message);
          return;
        default:
          unreachable(message);
      }
    },
    drained() {
      for (const subscription of subscriptions.values()) subscription.drained();
    },
    stop() {
      for (const subscription of subscriptions.values()) subscription.stop();
      subscriptions.clear();
    },
  };
}

function rejectIfWrite(name: string): ApiError | null {
  if (!isCommandName(name) || !isWriteCommand(name)) return null;
  return apiFailure('readOnly', serverMessages.readOnlyClient({ name }), { name });
}

function checkRequest(request: {
  readonly id: number;
  readonly activeIds: { has(id: number): boolean; readonly size: number };
  readonly max: number;
  readonly kind: string;
}): ApiError | null {
  const { id, activeIds, max, kind } = request;
  if (activeIds.has(id))
    return apiFailure('invalidMessage', serverMessages.duplicateId({ kind: termText(kind), id }), { id });
  if (activeIds.size >= max)
    return apiFailure('tooMany', serverMessages.tooManyRequests({ max, kind: termText(kind) }), {
      most: max,
    });
  return null;
}
