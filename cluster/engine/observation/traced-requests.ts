/** Classifies the requests of an application for a test, which decodes every request and so is slower than usual. */

import { ByteReader } from '#base/bytes.ts';
import { crc32c } from '#base/checksum.ts';
import { int32At } from '#base/frames.ts';
import { type ZkError, zkErrorCodes } from '#engine/store/errors.ts';
import type { CreateMode } from '#engine/store/records.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { decodeRequest } from '#engine/store/wire/request.ts';
import { replyHeaderBytes } from './write-packets.ts';

const writeKinds = [
  'create',
  'create-container',
  'create-sequential',
  'create-ephemeral',
  'create-ephemeral-sequential',
  'setData',
  'setAcl',
  'delete',
  'multi',
] as const;
const readKinds = [
  'exists',
  'exists-watch',
  'getData',
  'getData-watch',
  'getChildren',
  'getChildren-watch',
  'addWatch',
  'getAcl',
  'getAllChildrenNumber',
  'getEphemerals',
  'multiRead',
  'sync',
] as const;
export const requestKinds = [...writeKinds, ...readKinds] as const;
export type RequestKind = (typeof requestKinds)[number];

export const isWriteKind = (kind: RequestKind): boolean => writeKinds.some((write) => write === kind);

export interface TracedRequest {
  readonly kind: RequestKind;
  /** The first path of a `multi`, and the full name of a sequential znode that was created. */
  readonly path: string;
  /** A read of a missing znode is `answered`. An injected fault has discarded the reply to a `lost` request. */
  readonly outcome: 'answered' | 'nodeExists' | 'refused' | 'lost';
  /** The checksum of the data of a sequential create, by which a repetition is recognized. Otherwise 0. */
  readonly checksum: number;
  /** The error in the header of the reply. */
  readonly error?: ZkError;
  /** The number of equal requests that the session has sent before it got this reply. It is absent if there is none. */
  readonly overlaps?: number;
}

const errorNames = new Map<number, ZkError>(
  Object.entries(zkErrorCodes).flatMap(([name, code]) => (code === 0 ? [] : [[code, name as ZkError]])),
);

/** Takes both frames without their lengths. Returns null for a request that concerns only the connection. */
export function traceRequest(requestFrame: Uint8Array, reply: Uint8Array): TracedRequest | null {
  const decoded = decodeRequest(requestFrame);
  const described = decoded.ok ? describe(decoded.value.request) : null;
  // Curator watches the ensemble's configuration by itself, whatever the application does.
  if (!decoded.ok || described === null || /^\/zookeeper(\/|$)/.test(described.path)) return null;
  const { request } = decoded.value;
  const outcome = outcomeOf(described.kind, reply);
  const error = errorNames.get(int32At(reply, replyHeaderBytes - 4));
  if (request.kind !== 'create' || outcome !== 'answered' || !described.kind.endsWith('sequential'))
    return { ...described, outcome, checksum: 0, ...(error !== undefined && { error }) };
  const path = new ByteReader(reply.subarray(replyHeaderBytes)).readString() ?? described.path;
  return { kind: described.kind, path, outcome, checksum: crc32c(request.data ?? new Uint8Array()) };
}

/** The number of the `later` frames that have the same kind and path as the first one. */
export function countOverlaps(frame: Uint8Array, later: readonly Uint8Array[]): number {
  const [first, ...others] = (later.length === 0 ? [] : [frame, ...later]).map((it) => {
    const decoded = decodeRequest(it);
    return decoded.ok ? describe(decoded.value.request) : null;
  });
  return others.filter((it) => it !== null && it.kind === first?.kind && it.path === first.path).length;
}

function outcomeOf(kind: RequestKind, reply: Uint8Array): TracedRequest['outcome'] {
  const error = int32At(reply, replyHeaderBytes - 4);
  if (error === zkErrorCodes.nodeExists) return 'nodeExists';
  if (error === zkErrorCodes.noNode && !isWriteKind(kind)) return 'answered';
  // Every result of a failed `multi` is an error.
  const hasFailedParts = kind === 'multi' && int32At(reply, replyHeaderBytes) === opcodes.error;
  return error === zkErrorCodes.ok && !hasFailedParts ? 'answered' : 'refused';
}

function describe(request: ClientRequest): Pick<TracedRequest, 'kind' | 'path'> | null {
  switch (request.kind) {
    case 'create':
      return { kind: createKind(request.mode), path: request.path };
    case 'exists':
    case 'getData':
    case 'getChildren':
      return { kind: request.watch ? `${request.kind}-watch` : request.kind, path: request.path };
    case 'setData':
    case 'setAcl':
    case 'delete':
    case 'addWatch':
    case 'getAcl':
    case 'getAllChildrenNumber':
    case 'sync':
      return { kind: request.kind, path: request.path };
    case 'getEphemerals':
      return { kind: request.kind, path: request.prefix };
    case 'multi':
    case 'multiRead':
      return { kind: request.kind, path: request.parts[0]?.path ?? '/' };
    default:
      return null;
  }
}

const createKinds = {
  persistent: 'create',
  container: 'create-container',
  persistentSequential: 'create-sequential',
  ephemeral: 'create-ephemeral',
  ephemeralSequential: 'create-ephemeral-sequential',
} as const;

function createKind(mode: CreateMode): RequestKind {
  if (typeof mode === 'string') return createKinds[mode];
  return mode.isSequential ? 'create-sequential' : 'create';
}
