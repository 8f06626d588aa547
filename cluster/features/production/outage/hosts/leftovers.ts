/**
 * Stores the copies that people have left in a server's data folders, such as `version-2.bak`. They are kept outside
 * the evidence, so that no plan uses one before it has been judged.
 */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { linesOf, readEntry } from './collection-files.ts';

const prefix = 'leftover-';

export interface Leftover {
  readonly server: string;
  /** The path of the copy on the server. */
  readonly path: string;
  /** The local data directory with its files. */
  readonly copy: string;
}

/** The ids that the script need not send again. */
export const storedLeftovers = (store: string, name: string): readonly string[] =>
  existsSync(join(store, name)) ? readdirSync(join(store, name)).map((id) => `${name}/${id}`) : [];

/** Moves the received copies from a finished collection to the store, and lists them in its `result.txt`. */
export function storeLeftovers(collection: string, store: string, name: string): void {
  for (const entry of readdirSync(collection).filter((it) => it.startsWith(prefix))) {
    const [received, id] = [join(collection, entry), entry.slice(prefix.length)];
    const path = readEntry(received, 'path.txt').trim().replaceAll('\n', ' ');
    appendFileSync(join(collection, 'result.txt'), `leftover=${id} ${path}\n`);
    rmSync(join(received, 'path.txt'), { force: true });
    const copy = join(store, name, id);
    if (existsSync(copy)) rmSync(received, { recursive: true });
    else {
      const draft = `${received}.part`;
      mkdirSync(draft, { mode: 0o700 });
      renameSync(received, join(draft, 'version-2'));
      // With the id, it counts towards the majority that has had a transaction.
      const myid = readEntry(collection, 'data/myid');
      if (myid !== '') writeFileSync(join(draft, 'myid'), myid, { mode: 0o600 });
      mkdirSync(join(store, name), { recursive: true, mode: 0o700 });
      renameSync(draft, copy);
    }
  }
}

export const leftoversOf = (collection: string, store: string, name: string): readonly Leftover[] =>
  linesOf(collection).flatMap(([key, value]) => {
    const [, id, path = ''] = (key === 'leftover' && /^([\d-]+) (.*)/.exec(value)) || [];
    return id === undefined ? [] : { server: name, path, copy: join(store, name, id) };
  });
