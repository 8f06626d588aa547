/** A valid Jute-encoded body for every opcode, as input for truncation and mutation. */
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { int32, int64, text } from './raw-socket.ts';

type Operation = keyof typeof opcodes;

const path = text('/cut');
const flag = Buffer.of(1);
const version = int32(-1);
const empty = Buffer.alloc(0);
const worldAcl = Buffer.concat([int32(1), int32(31), text('world'), text('anyone')]);
const paths = Buffer.concat([int32(2), text('/a'), text('/b')]);
const createBody = Buffer.concat([path, text('data'), worldAcl, int32(0)]);
const multiEnd = Buffer.concat([int32(-1), flag, int32(-1)]);

function multiHeader(opcode: number): Buffer {
  return Buffer.concat([int32(opcode), Buffer.alloc(1), int32(-1)]);
}

const bodies: Readonly<Record<Operation, Buffer>> = {
  notification: empty,
  create: createBody,
  create2: createBody,
  createContainer: Buffer.concat([path, text('data'), worldAcl, int32(4)]),
  createTtl: Buffer.concat([path, text('data'), worldAcl, int32(5), int64(60_000n)]),
  delete: Buffer.concat([path, version]),
  deleteContainer: path,
  exists: Buffer.concat([path, flag]),
  getData: Buffer.concat([path, flag]),
  getChildren: Buffer.concat([path, flag]),
  getChildren2: Buffer.concat([path, flag]),
  setData: Buffer.concat([path, text('data'), version]),
  getAcl: path,
  setAcl: Buffer.concat([path, worldAcl, version]),
  sync: path,
  ping: empty,
  check: Buffer.concat([path, version]),
  multi: Buffer.concat([
    multiHeader(opcodes.create),
    createBody,
    multiHeader(opcodes.delete),
    path,
    version,
    multiEnd,
  ]),
  multiRead: Buffer.concat([
    multiHeader(opcodes.getData),
    path,
    flag,
    multiHeader(opcodes.getChildren),
    path,
    flag,
    multiEnd,
  ]),
  reconfig: Buffer.concat([text(''), text('9'), text(''), int64(-1n)]),
  checkWatches: Buffer.concat([path, int32(3)]),
  removeWatches: Buffer.concat([path, int32(3)]),
  auth: Buffer.concat([int32(0), text('digest'), text('alice:secret')]),
  sasl: text('token'),
  setWatches: Buffer.concat([int64(0n), paths, paths, paths]),
  setWatches2: Buffer.concat([int64(0n), paths, paths, paths, paths, paths]),
  addWatch: Buffer.concat([path, int32(1)]),
  getEphemerals: path,
  getAllChildrenNumber: path,
  whoAmI: empty,
  createSession: int32(10_000),
  closeSession: empty,
  error: int32(0),
};

export interface RequestBody {
  readonly operation: Operation;
  readonly opcode: number;
  readonly body: Buffer;
}

export const requestBodies: readonly RequestBody[] = (Object.keys(bodies) as Operation[]).map(
  (operation) => ({
    operation,
    opcode: opcodes[operation],
    body: bodies[operation],
  }),
);
