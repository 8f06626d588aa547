/** Pre-encodes requests so that encoding is not measured. Sending copies a frame and patches its xid. */
import { openAcl } from '#engine/store/acl.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { type RequestLoad, znodesPerFill } from './load-plan.ts';
import { encodeRequest } from './session-socket.ts';

/** The mixed load has one write per this many requests. */
const mixPeriod = 10;
/** Width of the counter that makes created paths unique. */
const createDigits = 10;
const xidOffset = 4;
const ascii0 = 0x30;

type FeedPlan = Pick<RequestLoad, 'operation' | 'valueBytes' | 'folder' | 'keys'>;

export interface RequestFeed {
  readonly frameBytesMax: number;
  /** Writes the next request at `offset` and returns the end offset. */
  write(target: Buffer, offset: number, xid: number): number;
}

/** `session` is the session's index in the plan. */
export function requestFeed(plan: FeedPlan, session: number): RequestFeed {
  const frames = requestsOf(plan, session).map(encodeRequest);
  const counterEnds =
    plan.operation === 'create' || plan.operation === 'fill' ? findCounterEnds(frames[0]) : [];
  return {
    frameBytesMax: Math.max(...frames.map(({ length }) => length)),
    write: (target, offset, xid) => {
      const frame = frames[xid % frames.length];
      if (frame === undefined) return offset;
      target.set(frame, offset);
      target.writeInt32BE(xid, offset + xidOffset);
      for (const end of counterEnds) writeDigits(target, offset + end, xid);
      return offset + frame.length;
    },
  };
}

function requestsOf(plan: FeedPlan, session: number): readonly ClientRequest[] {
  const data = new Uint8Array(plan.valueBytes).fill(0x78);
  const paths = Array.from({ length: plan.keys }, (_, index) => `${plan.folder}/key-${index}`);
  // Each session starts at a different znode.
  const rotated = [...paths.slice(session % plan.keys), ...paths.slice(0, session % plan.keys)];
  const set = (path: string) => ({ kind: 'setData', path, data, version: -1 }) as const;
  const create = (path: string) =>
    ({ kind: 'create', wantsStat: false, path, data, acl: openAcl, mode: 'persistent' }) as const;
  const get = (path: string) => ({ kind: 'getData', path, watch: false }) as const;
  switch (plan.operation) {
    case 'create': {
      const path = createPath(plan, session);
      return [create(path)];
    }
    case 'fill': {
      const path = createPath(plan, session);
      const children = Array.from({ length: znodesPerFill - 1 }, (_, index) =>
        create(`${path}/node-${index}`),
      );
      return [{ kind: 'multi', parts: [create(path), ...children] }];
    }
    case 'set':
      return rotated.map(set);
    case 'get':
      return rotated.map(get);
    case 'exists':
      return rotated.map((path) => ({ kind: 'exists', path, watch: false }));
    case 'mix':
      return rotated.flatMap((path, index) => (index % mixPeriod === 0 ? set(path) : get(path)));
    case 'multi':
      return rotated.map((path, index) => ({
        kind: 'multi',
        parts: [{ kind: 'check', path, version: -1 }, set(path), set(rotated[index - 1] ?? path)],
      }));
    case 'list':
      return [{ kind: 'getChildren', path: plan.folder, watch: false, withStat: false }];
    default:
      throw new Error(`unknown load: ${plan.operation satisfies never}`);
  }
}

function createPath({ folder }: FeedPlan, session: number): string {
  return `${folder}/${String(session).padStart(4, '0')}-${'0'.repeat(createDigits)}`;
}

/** The end offset of each path counter in the frame. */
function findCounterEnds(frame: Uint8Array | undefined): readonly number[] {
  const digits = '0'.repeat(createDigits);
  const text = Buffer.from(frame ?? []).toString('latin1');
  const ends: number[] = [];
  for (
    let offset = text.indexOf(`-${digits}`);
    offset !== -1;
    offset = text.indexOf(`-${digits}`, offset + 1)
  )
    ends.push(offset + 1 + createDigits);
  return ends;
}

/** Writes `value` in decimal, right-aligned to `end`. */
function writeDigits(target: Buffer, end: number, value: number): void {
  let rest = value;
  for (let offset = end - 1; rest > 0; offset -= 1) {
    target[offset] = ascii0 + (rest % 10);
    rest = Math.floor(rest / 10);
  }
}
