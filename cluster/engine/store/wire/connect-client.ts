/** Client side of the handshake. See `connect.ts` for the server side. */

import { ByteReader, MalformedInput, sameBytes } from '#base/bytes.ts';
import type { SessionId, Zxid } from '#base/ids.ts';
import type { Result } from '#base/result.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { decodeFrame, encodePacket } from './packet.ts';
import { readSessionId } from './records.ts';

const protocolVersion = 0;
/** ClickHouse Keeper's `KEEPER_PROTOCOL_VERSION_CONNECTION_REJECT`. */
const keeperRejectionVersion = 42;
const sessionIdBytes = 8;
const noPassword = new Uint8Array(0);

/**
 * Needed to resume a session. The ID stays as eight raw bytes because Apache IDs exceed the safe integer
 * range.
 */
export interface SessionCredentials {
  readonly id: Uint8Array;
  readonly password: Uint8Array;
}

/** Asks for a new session. */
export const noSession: SessionCredentials = {
  id: new Uint8Array(sessionIdBytes),
  password: new Uint8Array(16),
};

const ownRoles = ['console', 'workload', 'load', 'example'] as const;
/** Every client that is not one of Muster's own is an `application`. */
export type ClientRole = (typeof ownRoles)[number] | 'application';

/** Asks for a new session. The password, which the servers of a local ensemble then ignore, carries the role. */
export function newSessionFor(role: ClientRole): SessionCredentials {
  if (role === 'application') return noSession;
  return { ...noSession, password: encodeUtf8(`muster:${role}`.padEnd(noSession.password.length)) };
}

export function roleOf(password: Uint8Array): ClientRole {
  if (password[0] === 0) return 'application';
  return ownRoles.find((role) => sameBytes(newSessionFor(role).password, password)) ?? 'application';
}

/** A connect request with this timeout is Muster's, which renews a session for a test. It is no connection of the client. */
export const renewalTimeoutMs = 0x7fff_4d55;

export interface ClientHello {
  readonly lastZxidSeen: Zxid;
  readonly timeoutMs: number;
  readonly session: SessionCredentials;
  /** Accept a member that has lost quorum (`canBeReadOnly`). */
  readonly readOnly?: boolean;
}

/** A timeout of 0 or less means that the session has expired. */
export interface ServerHello {
  readonly timeoutMs: number;
  readonly session: SessionCredentials;
  readonly readOnly: boolean;
}

export function encodeConnectRequest(hello: ClientHello): Uint8Array {
  return encodePacket((writer) => {
    writer.writeInt32(protocolVersion);
    writer.writeInt64(hello.lastZxidSeen);
    writer.writeInt32(hello.timeoutMs);
    writer.writeBytes(hello.session.id);
    writer.writeBuffer(hello.session.password);
    writer.writeBoolean(hello.readOnly ?? false);
  });
}

/** Servers before 3.4 omit the `readOnly` field. */
export function decodeConnectResponse(frame: Uint8Array): Result<ServerHello, string> {
  return decodeFrame(frame, (reader) => {
    const version = reader.readInt32();
    if (version !== protocolVersion) throw new MalformedInput(`unknown protocol version ${version}`);
    const timeoutMs = reader.readInt32();
    const id = reader.readBytes(sessionIdBytes).slice();
    const password = reader.readBuffer()?.slice() ?? noPassword;
    return { timeoutMs, session: { id, password }, readOnly: reader.remaining > 0 && reader.readBoolean() };
  });
}

/** Whether the frame is the response of a ClickHouse Keeper that has no leader. */
export function isKeeperRejection(frame: Uint8Array): boolean {
  return frame.length >= 4 && new ByteReader(frame).readInt32() === keeperRejectionVersion;
}

/** The ID as in `Stat.ephemeralOwner`. Exact only for Muster sessions. */
export function sessionIdOf(session: SessionCredentials): SessionId {
  return readSessionId(new ByteReader(session.id));
}

/** The unsigned 64-bit ID. */
export function exactSessionIdOf(session: SessionCredentials): bigint {
  return session.id.reduce((id, byte) => (id << 8n) | BigInt(byte), 0n);
}

/** The decimal session ID in a connect request without its length prefix, or null if it asks for a new session. */
export function resumedSessionId(frame: Uint8Array): string | null {
  // The ID follows the protocol version, the last zxid and the timeout.
  const id = exactSessionIdOf({ ...noSession, id: frame.subarray(16, 16 + sessionIdBytes) });
  return id === 0n ? null : String(id);
}
