/** Reads a part of a tree as text, line by line: a bundle (`bundle.ts`), or properties (`zkui-lines.ts`). */
import { createReadStream } from 'node:fs';
import { TextDecoder } from 'node:util';
import { MalformedInput } from '../../../base/bytes.ts';
import { encodingOf } from '../../../base/text-format.ts';
import type { ForeignTree } from '../../../zk/foreign/foreign-tree.ts';
import { BundleReader } from './bundle.ts';
import { type ToldParts, ZkuiReader } from './zkui-lines.ts';

/** The data and the ACL of the largest znode, with every byte escaped. */
const lineCharactersMax = 16 * 1024 * 1024;

export interface ReadBundle {
  readonly foreign: ForeignTree;
  /** Where its top was. */
  readonly path: string;
  /** Null: everything is told of every znode. */
  readonly told: ToldParts | null;
}

/** Throws `MalformedInput` that names the line. */
export async function readBundle(file: string): Promise<ReadBundle> {
  let reader: BundleReader | ZkuiReader | null = null;
  let at = 0;
  for await (const line of linesOf(file)) {
    at += 1;
    if (line.trim() === '') continue;
    reader ??= line.trimStart().startsWith('{') ? new BundleReader() : new ZkuiReader();
    reader.take(line, at);
  }
  if (reader === null) throw new MalformedInput('it is empty');
  return reader.finish(at);
}

/** Not `node:readline`: it also ends lines at characters that JSON leaves as they are. */
async function* linesOf(file: string): AsyncGenerator<string, void> {
  let rest = '';
  for await (const text of textOf(file)) {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    yield* lines;
    if (rest.length > lineCharactersMax) throw new MalformedInput('a line is longer than any znode needs');
  }
  if (rest !== '') yield rest;
}

/** Bytes that are no text must not become other data on their way. */
async function* textOf(file: string): AsyncGenerator<string, void> {
  let decoder: TextDecoder | undefined;
  try {
    for await (const bytes of createReadStream(file)) {
      decoder ??= new TextDecoder(encodingOf(bytes), { fatal: true });
      yield decoder.decode(bytes, { stream: true });
    }
    yield decoder?.decode() ?? '';
  } catch (failure) {
    throw failure instanceof TypeError
      ? new MalformedInput('it is no text in UTF-8: save it as such, and write other data as base64')
      : failure;
  }
}
