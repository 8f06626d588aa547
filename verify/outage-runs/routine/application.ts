/** The client of one seed. It remembers each acknowledged value, and reads them all back. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { createZkClient, openAcl } from '#client/client.ts';
import { resolveOptions } from '#client/client-options.ts';
import { Session } from '#client/session.ts';
import type { ClientRequest, TreeWrite } from '#engine/store/requests.ts';
import type { Servers } from './servers.ts';

const timeoutMs = 60_000;
const uniqueValue = () => `value-${randomUUID()}`;

/** Lines that the script, ZooKeeper's tool or a shell could have printed. */
const imitations = [
  'x\nFAILED: The disk is full.\nDamaged: a log has records with a wrong checksum\nAnswer: no (imitated)',
  'x\nsh: jq: command not found\nError: Could not find or load main class\nNO_TOOL\nUNREADABLE\nUnknown: x',
  'x\n1/4/27, 2:34:31 PM UTC session 0x1 cxid 0x1 zxid 0x7f00000001 create /imitated,x\nEOF reached after 1 txns.',
  'x\nCRC ERROR - 1/4/27, 2:34:31 PM UTC session 0x1 cxid 0x2 zxid 0x100000002 setData /imitated,x,1',
  'Last: 0x7f00000001@1/1/1\nVerified: all\r\n\\c %s $(false) \'"\0\xff\xfe java.lang.NullPointerException',
];

export class Application {
  /** The acknowledged values by path, decoded as Latin-1. */
  readonly acknowledged = new Map<string, string | null>();
  readonly #servers: Servers;
  #count = 0;
  #writer: Promise<void> | undefined;
  #isWriting = false;

  constructor(servers: Servers) {
    this.#servers = servers;
  }

  #creation(value: string | null): TreeWrite {
    const [path, data] = [`/w${this.#count++}`, value === null ? null : Buffer.from(value, 'latin1')];
    return { kind: 'create', wantsStat: false, path, data, mode: 'persistent', acl: openAcl };
  }

  /** Each list of several writes is a `multi`. The session is used directly, because the client refuses a large value. */
  async #commit(transactions: readonly (readonly TreeWrite[])[]): Promise<void> {
    const servers = this.#servers.clientAddress(await this.#servers.leader());
    const session = new Session(resolveOptions({ servers }));
    session.start();
    for (const parts of transactions) {
      const request: ClientRequest = (parts.length === 1 && parts[0]) || { kind: 'multi', parts };
      const deadlineMs = performance.now() + timeoutMs;
      await new Promise((resolve, reject) => {
        session.submit({
          request,
          watcher: null,
          deadlineMs,
          xid: 0,
          done: (outcome) =>
            outcome.ok ? resolve(null) : reject(new Error(`A write failed: ${outcome.error.code}`)),
        });
      });
      for (const part of parts)
        if ('data' in part)
          this.acknowledged.set(part.path, part.data && Buffer.from(part.data).toString('latin1'));
    }
    await session.close(performance.now() + timeoutMs);
    // A follower outside the acknowledging majority logs a little later.
    await sleep(300);
  }

  /** Returns the values. */
  async create(count: number): Promise<string[]> {
    const values = Array.from({ length: count }, uniqueValue);
    await this.#commit(values.map((value) => [this.#creation(value)]));
    return values;
  }

  /** Gives the first znodes new values, and returns those. */
  async change(count: number): Promise<string[]> {
    const values = Array.from({ length: count }, uniqueValue);
    await this.#commit(
      values.map((value, at) => [
        { kind: 'setData', path: `/w${at}`, data: Buffer.from(value), version: -1 },
      ]),
    );
    return values;
  }

  /** Writes the unusual values of the seed between ordinary ones. */
  async createUnusual(): Promise<void> {
    const { features } = this.#servers.settings;
    const small = [
      uniqueValue(),
      ...(features.includes('nullValues') ? [null] : []),
      ...(features.includes('imitations') ? imitations : []),
      uniqueValue(),
    ];
    const large = features.includes('largeValue') ? [uniqueValue().padEnd(3_000_000, 'large ')] : [];
    await this.#commit([
      ...[...small, ...large].map((value) => [this.#creation(value)]),
      ...(features.includes('multi') ? [small.map((value) => this.#creation(value))] : []),
      ...[uniqueValue(), uniqueValue()].map((value) => [this.#creation(value)]),
    ]);
  }

  /** Creates up to five znodes a second on any server, until `stopWriting`. */
  keepWriting(): void {
    const servers = this.#servers.reachable.map((id) => this.#servers.clientAddress(id)).join(',');
    const write = async () => {
      let client = createZkClient({ servers });
      while (this.#isWriting) {
        const [path, value] = [`/w${this.#count++}`, uniqueValue()];
        if ((await client.create({ path, data: Buffer.from(value) })).ok) this.acknowledged.set(path, value);
        else {
          await client.close();
          client = createZkClient({ servers });
        }
        await sleep(200);
      }
      await client.close();
    };
    this.#isWriting = true;
    this.#writer = write();
  }

  async stopWriting(): Promise<void> {
    this.#isWriting = false;
    await this.#writer;
  }

  /** The paths that a server lacks, or has with another value. */
  async missingOn(id: number): Promise<string[]> {
    const expected = [...this.acknowledged];
    const client = createZkClient({ servers: this.#servers.clientAddress(id), requestTimeoutMs: timeoutMs });
    await client.sync('/');
    const read = await Promise.all(expected.map(([path]) => client.getNullableData(path)));
    await client.close();
    return expected.flatMap(([path, value], at) => {
      const result = read[at];
      if (result?.ok)
        return (result.value.data && Buffer.from(result.value.data).toString('latin1')) === value ? [] : path;
      if (result?.error.code === 'noNode') return path;
      throw new Error(`Server ${id} did not answer a read of ${path}: ${result?.error.code}`);
    });
  }
}
