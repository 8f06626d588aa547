/** Compares Muster's lists of lost writes with the writes under `/books` that a kazoo client misses in the tree. */

import type { LostOperation, LostWrites } from '#api/recovery/lost-writes.ts';
import { decodeUtf8 } from '#base/utf8.ts';
import { createPart, createZkClient, type ZkClient } from '#client/client.ts';
import type { WitnessEvent } from './witnesses.ts';

/** The client writes to one page every 0.8 s. */
const pages = 600;

export async function createBooks(client: ZkClient): Promise<void> {
  const filled = (folder: string) => [
    folder,
    ...Array.from({ length: pages }, (_, page) => `${folder}/${page}`),
  ];
  const paths = ['/books', '/books/new', ...filled('/books/keys'), ...filled('/books/old')];
  const created = await client.multi(paths.map((path) => createPart({ path })));
  if (!created.ok) throw new Error(String(created.error.what));
}

export class Books {
  readonly #record: readonly WitnessEvent[];
  readonly #log: (line: string) => void;
  /** What the client missed when the ensemble was last healthy. */
  #missedBefore: ReadonlySet<string> = new Set();
  readonly problems: string[] = [];
  /** The znodes of the ledger that were missing after any failure. A later restore can bring them back. */
  readonly onceLost = new Set<string>();

  constructor(record: readonly WitnessEvent[], log: (line: string) => void) {
    this.#record = record;
    this.#log = log;
  }

  /** Call between two failures, because a list leaves out what an earlier failure has lost. */
  async settle(servers: string): Promise<void> {
    this.#missedBefore = new Set(await this.#missed(servers));
    const ledger = this.#record.filter(({ kind, path }) => kind === 'created' && path?.startsWith('/ledger'));
    for (const path of await missedOf(
      servers,
      ledger.map((it) => ({ ...it, value: '' })),
    ))
      this.onceLost.add(path);
  }

  /** Each list must equal what the client now misses, or be a part of that and say so. */
  async compare(servers: string, lists: Readonly<Record<string, LostWrites | undefined>>): Promise<void> {
    const missed = (await this.#missed(servers)).filter((path) => !this.#missedBefore.has(path));
    // The writes that have created the books can be lost too.
    const sessions = new Set(this.#record.map(({ session }) => session));
    for (const [name, loss] of Object.entries(lists)) {
      const listed = (loss?.operations ?? []).filter(
        ({ path, session }) => path.startsWith('/books/') && sessions.has(session),
      );
      const sent = (path: string) =>
        this.#record.find((it) => it.operation !== undefined && it.path === path);
      const isExact = loss?.doubt === null && loss.omitted === 0;
      const problems = [
        ...(loss === undefined ? ['it is absent'] : []),
        ...listed.flatMap((it) =>
          isSameWrite(it, sent(it.path)) ? [] : `${it.path} differs from what was sent`,
        ),
        ...listed.flatMap(({ path }) => (missed.includes(path) ? [] : `${path} is not missed`)),
        ...missed.flatMap((path) =>
          isExact && !listed.some((it) => it.path === path) ? `${path} is not listed` : [],
        ),
        ...(isExact && new Set(loss.operations.map(({ zxid }) => zxid)).size !== loss.count
          ? ['its count is wrong']
          : []),
      ];
      this.#log(
        `LIST ${name}: ${isExact ? 'exactly' : 'at least'} ${listed.length} operations; the client misses ${missed.length}`,
      );
      this.problems.push(...problems.slice(0, 3).map((problem) => `the list ${name}: ${problem}`));
    }
  }

  #missed(servers: string): Promise<readonly string[]> {
    return missedOf(
      servers,
      this.#record.filter(({ kind }) => kind === 'booked'),
    );
  }
}

/** The paths of the acknowledged writes that have no effect in the tree. */
async function missedOf(servers: string, booked: readonly WitnessEvent[]): Promise<readonly string[]> {
  const client = createZkClient({ servers, role: 'console', requestTimeoutMs: 30_000 });
  try {
    await client.sync('/');
    const missed = await Promise.all(
      booked.map(async ({ path = '', value }) => {
        const read = await client.getData(path);
        if (!read.ok && read.error.code !== 'noNode')
          throw new Error(`${path} is unreadable: ${read.error.what}`);
        return (read.ok ? decodeUtf8(read.value.data) : null) === value ? [] : path;
      }),
    );
    return missed.flat();
  } finally {
    await client.close();
  }
}

function isSameWrite({ operation, session, value }: LostOperation, sent: WitnessEvent | undefined): boolean {
  // The record of an unanswered write can have the client's next session.
  if (sent?.operation !== operation || (sent.kind === 'booked' && sent.session !== session)) return false;
  if (value === null || typeof sent.value !== 'string') return value === sent.value;
  const hasText = value.isWhole ? sent.value === value.text : sent.value.startsWith(value.text);
  return hasText && value.length === Buffer.byteLength(sent.value);
}
