/** Classifies the requests of an application for a test, which decodes every request and so is slower than usual. */

import { crc32c } from '#base/checksum.ts';
import type { ZkError } from '#engine/store/errors.ts';
import { errorOfCode } from '#engine/store/wire/reply-client.ts';
import { decodeRequest } from '#engine/store/wire/request.ts';
import { type Description, describeExchange, errorCodeOf } from './exchange.ts';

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
  /** The result of the operation at which a `multi` has failed. */
  readonly partResult?: string;
  /** The number of equal requests that the session has sent before it got this reply. It is absent if there is none. */
  readonly overlaps?: number;
}

/** Takes both frames without their lengths. Returns null for a request that concerns only the connection. */
export function traceRequest(requestFrame: Uint8Array, reply: Uint8Array): TracedRequest | null {
  const decoded = decodeRequest(requestFrame);
  if (!decoded.ok) return null;
  const { request } = decoded.value;
  const description = describeExchange(request, reply);
  const described = classify(description);
  // Curator watches the ensemble's configuration by itself, whatever the application does.
  if (described === null || /^\/zookeeper(\/|$)/.test(described.path)) return null;
  const code = errorCodeOf({ bytes: reply, at: 0 });
  const outcome = outcomeOf(described.kind, description.result);
  const isSequential =
    request.kind === 'create' && outcome === 'answered' && described.kind.endsWith('sequential');
  return {
    ...described,
    outcome,
    checksum: isSequential ? crc32c(request.data ?? new Uint8Array()) : 0,
    ...(code !== 0 && { error: errorOfCode(code) }),
    ...(code === 0 && outcome === 'refused' && { partResult: description.result }),
  };
}

/** The number of the `later` frames that have the same kind and path as the first one. */
export function countOverlaps(frame: Uint8Array, later: readonly Uint8Array[]): number {
  const [first, ...others] = (later.length === 0 ? [] : [frame, ...later]).map((it) => {
    const decoded = decodeRequest(it);
    return decoded.ok ? classify(describeExchange(decoded.value.request, null)) : null;
  });
  return others.filter((it) => it !== null && it.kind === first?.kind && it.path === first.path).length;
}

function outcomeOf(kind: RequestKind, result: string): TracedRequest['outcome'] {
  if (result === 'ok' || (result === 'noNode' && !isWriteKind(kind))) return 'answered';
  return result === 'nodeExists' && kind !== 'multi' ? result : 'refused';
}

const createKinds: Readonly<Record<string, RequestKind>> = {
  container: 'create-container',
  persistentSequential: 'create-sequential',
  ttlSequential: 'create-sequential',
  ephemeral: 'create-ephemeral',
  ephemeralSequential: 'create-ephemeral-sequential',
};

function classify({
  operation,
  path,
  watch,
  detail = '',
  parts,
}: Description): Pick<TracedRequest, 'kind' | 'path'> | null {
  const name = operation === 'create' ? (createKinds[detail] ?? operation) : operation;
  const kind = requestKinds.find((it) => it === (watch && name !== 'addWatch' ? `${name}-watch` : name));
  return kind === undefined ? null : { kind, path: parts?.[0]?.path ?? path ?? '/' };
}
