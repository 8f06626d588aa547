/** Records the packets of one client connection. It shares no code with the product, and follows `zookeeper.jute`. */

const operations: Readonly<Record<number, string>> = {
  1: 'create',
  2: 'delete',
  3: 'exists',
  4: 'getData',
  5: 'setData',
  6: 'getAcl',
  8: 'getChildren',
  9: 'sync',
  12: 'getChildren',
  13: 'check',
  14: 'multi',
  15: 'create',
  100: 'auth',
  101: 'setWatches',
  105: 'setWatches',
  [-11]: 'closeSession',
};
const errors: Readonly<Record<number, string>> = {
  0: 'ok',
  [-4]: 'connectionLoss',
  [-101]: 'noNode',
  [-102]: 'noAuth',
  [-103]: 'badVersion',
  [-108]: 'noChildrenForEphemerals',
  [-110]: 'nodeExists',
  [-111]: 'notEmpty',
  [-112]: 'sessionExpired',
  [-118]: 'sessionMoved',
};
const events = ['none', 'nodeCreated', 'nodeDeleted', 'nodeDataChanged', 'nodeChildrenChanged'];
const xids = { notification: -1, ping: -2 };
const withoutPath = ['auth', 'setWatches', 'closeSession', 'multi'];
const withWatchFlag = ['exists', 'getData', 'getChildren'];

export interface SentRequest {
  readonly xid: number | null;
  readonly operation: string;
  readonly path: string | null;
  readonly watch: boolean;
  readonly parts: readonly { readonly operation: string; readonly path: string | null }[];
  readonly sentMs: number;
}

export interface ReceivedPacket extends SentRequest {
  readonly result: string;
  readonly receivedMs: number;
}

class Fields {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  take(length: number): Buffer {
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }

  readonly int = (): number => this.take(4).readInt32BE();
  readonly long = (): bigint => this.take(8).readBigUInt64BE();
  readonly flag = (): boolean => this.take(1).readUInt8() !== 0;
  readonly text = (): string => this.take(Math.max(0, this.int())).toString();
}

export class WireRecord {
  readonly member: number;
  /** The address that the member sees. */
  readonly address: string;
  /** Decimal. It is 0 until the connection has asked for a session or has got one. */
  session = '0';
  readonly received: ReceivedPacket[] = [];
  readonly unanswered: SentRequest[] = [];
  readonly fromClient = frameReader((fields) => this.#readRequest(fields));
  readonly fromServer = frameReader((fields) => this.#readReply(fields));
  #hasAsked = false;
  #hasAnswered = false;

  constructor(member: number, address: string) {
    this.member = member;
    this.address = address;
  }

  #readRequest(fields: Fields): void {
    const plain = { xid: null, path: null, watch: false, parts: [], sentMs: Date.now() };
    if (!this.#hasAsked) {
      this.#hasAsked = true;
      // The protocol version, the last zxid and the timeout.
      fields.take(16);
      this.session = String(fields.long());
      this.unanswered.push({ ...plain, operation: this.session === '0' ? 'createSession' : 'reconnect' });
      return;
    }
    const xid = fields.int();
    if (xid === xids.ping) return;
    const operation = operationOf(fields.int());
    const parts = operation === 'multi' ? readParts(fields) : [];
    const path = withoutPath.includes(operation) ? (parts[0]?.path ?? null) : fields.text();
    const watch = withWatchFlag.includes(operation) ? fields.flag() : operation === 'setWatches';
    this.unanswered.push({ ...plain, xid, operation, path, watch, parts });
  }

  #readReply(fields: Fields): void {
    const receivedMs = Date.now();
    if (!this.#hasAnswered) {
      this.#hasAnswered = true;
      fields.int();
      const result = fields.int() > 0 ? 'ok' : 'sessionExpired';
      if (result === 'ok') this.session = String(fields.long());
      this.received.push({ ...this.#answer(null), result, receivedMs });
      return;
    }
    const xid = fields.int();
    fields.long();
    const result = resultOf(fields.int());
    if (xid === xids.ping) return;
    if (xid === xids.notification) {
      const event = events[fields.int()] ?? 'unknown';
      fields.int();
      const notification = {
        xid: null,
        operation: 'notification',
        path: fields.text(),
        watch: false,
        parts: [],
      };
      this.received.push({ ...notification, sentMs: receivedMs, result: event, receivedMs });
      return;
    }
    const request = this.#answer(xid);
    this.received.push({
      ...request,
      result,
      receivedMs,
      ...(result === 'ok' && readOutcome(request, fields)),
    });
  }

  #answer(xid: number | null): SentRequest {
    const index = this.unanswered.findIndex((request) => request.xid === xid);
    const [request] = index < 0 ? [] : this.unanswered.splice(index, 1);
    if (request === undefined) throw new Error(`member ${this.member} has answered the unknown xid ${xid}`);
    return request;
  }
}

const operationOf = (opcode: number): string => operations[opcode] ?? `opcode ${opcode}`;
const resultOf = (code: number): string => errors[code] ?? `error ${code}`;

/** The header of an operation in a `multi`. Null after the last one. */
function readPartHeader(fields: Fields): { readonly type: number; readonly error: number } | null {
  const [type, isDone, error] = [fields.int(), fields.flag(), fields.int()];
  return isDone ? null : { type, error };
}

function readParts(fields: Fields): SentRequest['parts'] {
  const parts = [];
  for (let header = readPartHeader(fields); header !== null; header = readPartHeader(fields)) {
    const operation = operationOf(header.type);
    parts.push({ operation, path: fields.text() });
    if (operation === 'create' || operation === 'setData') fields.text();
    for (let acls = operation === 'create' ? fields.int() : 0; acls > 0; acls -= 1) {
      fields.int();
      fields.text();
      fields.text();
    }
    // The flags or the version.
    fields.int();
  }
  return parts;
}

/** What only the body of a reply tells: the name of a created znode, and the operation of a `multi` that has failed. */
function readOutcome({ operation, parts }: SentRequest, fields: Fields): Partial<ReceivedPacket> {
  if (operation === 'create') return { path: fields.text() };
  for (const { path } of parts) {
    if (readPartHeader(fields)?.type !== -1) break;
    const error = fields.int();
    if (error !== 0) return { path, result: resultOf(error) };
  }
  return {};
}

function frameReader(onFrame: (fields: Fields) => void): (bytes: Buffer) => void {
  let pending: Buffer = Buffer.alloc(0);
  return (bytes) => {
    pending = Buffer.concat([pending, bytes]);
    while (pending.length >= 4 && pending.length >= 4 + pending.readInt32BE()) {
      const end = 4 + pending.readInt32BE();
      onFrame(new Fields(pending.subarray(4, end)));
      pending = pending.subarray(end);
    }
  };
}
