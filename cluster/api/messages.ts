/**
 * The console's WebSocket protocol: one JSON object per message. A client sends
 * `authenticate` first, and nothing else before `welcome`.
 */
import { z } from 'zod';
import { fail, ok, type Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { apiError } from './errors.ts';
import { localizeProblem } from './validation.ts';
import { view, viewDelta, viewSnapshot } from './views.ts';

/** Chosen by the client. An id that is in use is rejected. */
const requestId = z.number().int().nonnegative();

export const clientMessage = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('authenticate'),
    token: z.string().max(256),
    protocol: z.number(),
    /** The client's API revision. A server with the same revision validates the outputs on its behalf. */
    api: z.string().max(64).optional(),
  }),
  /** While `readOnly` is set, the server rejects write commands on this socket. */
  z.object({ kind: z.literal('restrict'), readOnly: z.boolean() }),
  /** `input` is checked against the command's own schema. */
  z.object({ kind: z.literal('command'), id: requestId, name: z.string().max(64), input: z.unknown() }),
  z.object({ kind: z.literal('subscribe'), id: requestId, view }),
  z.object({ kind: z.literal('unsubscribe'), id: requestId }),
]);
export type ClientMessage = z.infer<typeof clientMessage>;

/** `drill` is a temporary ensemble for a drill; `foreign` is a remote ensemble. */
const consolePurpose = z.enum(['ensemble', 'drill', 'foreign', 'copies', 'rehearsal']);
export type ConsolePurpose = z.infer<typeof consolePurpose>;

export const serverMessage = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('welcome'),
    protocol: z.number(),
    /** Identifies this server run. A client discards its state if the id changes on reconnect. */
    instance: z.string(),
    startedAtMs: z.number(),
    dataFolder: z.string(),
    purpose: consolePurpose,
    /** The server's wall clock, so that ages on the screen do not depend on the client's. */
    nowMs: z.number(),
    validatesOutputs: z.literal(true).optional(),
  }),
  z.object({ kind: z.literal('result'), id: requestId, output: z.unknown() }),
  z.object({ kind: z.literal('failure'), id: requestId, error: apiError }),
  z.object({
    kind: z.literal('snapshot'),
    subscription: requestId,
    revision: z.number(),
    content: viewSnapshot,
  }),
  z.object({ kind: z.literal('delta'), subscription: requestId, revision: z.number(), content: viewDelta }),
  /** Deltas were dropped because the client was slow. Its view is stale until the next snapshot. */
  z.object({ kind: z.literal('gap'), subscription: requestId, revision: z.number() }),
  /** The view is temporarily unavailable, for example without quorum. The subscription resumes later. */
  z.object({
    kind: z.literal('viewError'),
    subscription: requestId,
    revision: z.number(),
    error: apiError,
  }),
  /** An error that cannot be attributed to a command or subscription. */
  z.object({ kind: z.literal('error'), error: apiError }),
]);
export type ServerMessage = z.infer<typeof serverMessage>;

export function parseClientMessage(text: string): Result<ClientMessage, DisplayText> {
  return parse(clientMessage, text);
}

/** A client that translates messages passes `restoreMessages` as `revive`. */
export function parseServerMessage(
  text: string,
  revive = (json: unknown) => json,
): Result<ServerMessage, DisplayText> {
  return parse(serverMessage, text, revive);
}

function parse<Message>(
  schema: z.ZodType<Message>,
  text: string,
  revive = (json: unknown) => json,
): Result<Message, DisplayText> {
  const json = parseJson(text);
  if (!json.ok) return json;
  const message = schema.safeParse(revive(json.value));
  return message.success ? ok(message.data) : fail(localizeProblem(message.error));
}

function parseJson(text: string): Result<unknown, DisplayText> {
  try {
    return ok(JSON.parse(text));
  } catch {
    return fail('not JSON');
  }
}
