/** The constants of the console's WebSocket protocol. `messages.ts` has the schemas, which are slow to load. */

/** Increment this when an old client could misread a new server. */
export const protocolVersion = 1;

/** Largest message in either direction: a znode of `jute.maxbuffer` in base64, and its envelope. */
export const messageBytesMax = 2 * 1024 * 1024;

/** The limit of the console that one CLI command starts for itself. It fits 64 MiB, for a raised `jute.maxbuffer`. */
export const privateMessageBytesMax = 96 * 1024 * 1024;

/** Path of the WebSocket on the console server. */
export const socketPath = '/api';

/** WebSocket close codes, from the application range 4000–4999. */
export const closeCodes = {
  /** The token is wrong, or another message preceded it. */
  notAuthenticated: 4001,
  /** A malformed frame, or too many invalid messages. */
  invalidMessage: 4002,
  /** The client's send buffer exceeded its limit. */
  tooSlow: 4003,
  /** The connection limit is reached. */
  tooMany: 4004,
  closing: 4005,
  /** Authentication timed out. The client may retry, because the machine may only be busy. */
  late: 4006,
} as const;

/** The server abandons most operations after 5 s and reports that; only a lost response takes longer. */
export const defaultTimeoutMs = 15_000;

declare const MUSTER_API_REVISION: string | undefined;

/** A hash of this folder, which the bundler supplies. Programs with the same revision have the same schemas. */
export const apiRevision = typeof MUSTER_API_REVISION === 'string' ? MUSTER_API_REVISION : undefined;
