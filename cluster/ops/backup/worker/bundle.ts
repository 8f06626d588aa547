/**
 * The text export format ("bundle"): one JSON object per line, suitable for diffs and version control.
 *
 *   {"format":"muster-tree","version":1,"path":"/config",…}
 *   {"path":"/","text":"on"}
 *   {"path":"/a","base64":"AAEC","acl":["digest:ann:…=:cdrwa"],"kind":"container","versions":[3,1]}
 *   {"end":true,"znodes":2}
 */
import { z } from 'zod';
import { describeProblem } from '../../../api/problem.ts';
import { MalformedInput } from '../../../base/bytes.ts';
import { errorText } from '../../../base/i18n/error.ts';
import type { DisplayText } from '../../../base/i18n/message.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { zxid } from '../../../base/ids.ts';
import { isValidPath } from '../../../base/path.ts';
import { isResolvedAcl, openAcl } from '../../../zk/acl.ts';
import { ForeignTree } from '../../../zk/apache-files/foreign-tree.ts';
import { containerOwner, nobody, type Owner, ttlMsMax, ttlOf, ttlOwner } from '../../../zk/owner.ts';
import type { Acl } from '../../../zk/records.ts';
import type { Znode } from '../../../zk/znode.ts';
import { aclText, parseAcl } from './acl-text.ts';

const versionsMax = 2 ** 31 - 1;
const version = z.number().int().min(-1).max(versionsMax);

const head = z.object({
  format: z.literal('muster-tree'),
  version: z.literal(1),
  /** Original path of the exported subtree. */
  path: z.string().refine(isValidPath, backupMessages.invalidPath),
  ensemble: z.string(),
  zxid: z.string(),
});
type Head = z.infer<typeof head>;

/** A znode with neither `text` nor `base64` has empty data. */
const line = z
  .strictObject({
    /** Relative to the exported subtree, whose root is `/`. */
    path: z.string().refine(isValidPath, backupMessages.invalidPath),
    /** ZooKeeper distinguishes null data from empty data. */
    text: z.string().nullable().optional(),
    base64: z.base64().optional(),
    /** Defaults to the open ACL. */
    acl: z.array(z.string()).min(1).optional(),
    /** Defaults to persistent. */
    kind: z
      .union([z.literal('container'), z.strictObject({ ttlMs: z.number().int().min(1).max(ttlMsMax) })])
      .optional(),
    /** Data version and ACL version. Both default to 0. */
    versions: z.tuple([version, version]).optional(),
    /** The next sequence number. Defaults to the number of children in this file. */
    sequence: version.min(0).optional(),
  })
  .refine(({ text, base64 }) => text === undefined || base64 === undefined, backupMessages.ambiguousData);
const end = z.strictObject({ end: z.literal(true), znodes: z.number() });

export function bundleHead(content: Pick<Head, 'path' | 'ensemble' | 'zxid'>): string {
  return JSON.stringify({ format: 'muster-tree', version: 1, ...content } satisfies Head);
}

/** `path` is relative to the exported subtree. */
export function bundleLine(
  path: string,
  { data, acl, owner, version: ofData, aversion, childrenCreated }: Znode,
  childrenExported: number,
): string {
  return JSON.stringify({
    path,
    ...dataFields(data),
    ...(acl.acl === openAcl || acl.key === openKey ? {} : { acl: acl.acl.map(aclText) }),
    ...kindFields(owner),
    ...(ofData === 0 && aversion === 0 ? {} : { versions: [ofData, aversion] }),
    ...(childrenCreated > childrenExported ? { sequence: childrenCreated } : {}),
  } satisfies z.infer<typeof line>);
}

export function bundleEnd(znodes: number): string {
  return JSON.stringify({ end: true, znodes } satisfies z.infer<typeof end>);
}

export class BundleReader {
  readonly #foreign = new ForeignTree();
  #head: Head | null = null;
  #isWhole = false;

  take(text: string, at: number): void {
    if (this.#head === null) this.#head = parse(head, text, at);
    else if (this.#isWhole && text.trim() !== '') throw wrong(at, backupMessages.trailingContent);
    else if (/^\s*\{\s*"(end|znodes)"/.test(text)) this.#end(text, at);
    else if (!this.#isWhole) this.#znode(text, at);
  }

  finish(lines: number): { readonly foreign: ForeignTree; readonly path: string; readonly told: null } {
    if (this.#head === null || !this.#isWhole) throw wrong(lines, backupMessages.exportTruncated);
    return { foreign: this.#foreign, path: this.#head.path, told: null };
  }

  #end(text: string, at: number): void {
    const { znodes } = parse(end, text, at);
    const { count } = this.#foreign.tree;
    if (znodes !== count) throw wrong(at, backupMessages.znodeCountMismatch({ count, expected: znodes }));
    this.#isWhole = true;
  }

  #znode(text: string, at: number): void {
    const {
      path,
      kind,
      versions: [ofData, ofAcl] = [0, 0],
      acl,
      sequence = 0,
      ...rest
    } = parse(line, text, at);
    const owner = kind === undefined ? nobody : kind === 'container' ? containerOwner : ttlOwner(kind.ttlMs);
    add(this.#foreign, at, {
      path,
      data: dataOf(rest),
      acl: acl?.map(parseAcl) ?? openAcl,
      owner,
      versions: [ofData, ofAcl],
      sequence,
    });
  }
}

interface Told {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  readonly owner: Owner;
  readonly versions: readonly [number, number];
  readonly sequence: number;
}

function add(foreign: ForeignTree, at: number, { path, data, acl, owner, versions, sequence }: Told): void {
  if (!isResolvedAcl(acl)) throw wrong(at, backupMessages.invalidAcl);
  const times = { czxid: zxid(0), mzxid: zxid(0), pzxid: zxid(0), ctimeMs: 0, mtimeMs: 0 };
  const fields = { owner, ...times, version: versions[0], aversion: versions[1], childrenCreated: sequence };
  try {
    foreign.znode({ path, data, acl, fields });
  } catch (failure) {
    throw failure instanceof MalformedInput ? wrong(at, errorText(failure)) : failure;
  }
}

const openKey = JSON.stringify(openAcl.map(({ permissions, scheme, id }) => [permissions, scheme, id]));

/** Uses text only if the bytes survive a UTF-8 round trip. */
function dataFields(data: Uint8Array | null): Pick<z.infer<typeof line>, 'text' | 'base64'> {
  if (data === null) return { text: null };
  if (data.length === 0) return {};
  const bytes = Buffer.from(data);
  const text = bytes.toString('utf8');
  return Buffer.from(text).equals(bytes) ? { text } : { base64: bytes.toString('base64') };
}

function dataOf({ text, base64 }: Pick<z.infer<typeof line>, 'text' | 'base64'>): Uint8Array | null {
  if (text === null) return null;
  return base64 === undefined ? Buffer.from(text ?? '') : Buffer.from(base64, 'base64');
}

function kindFields(owner: Owner): Pick<z.infer<typeof line>, 'kind'> {
  const ttlMs = ttlOf(owner);
  if (ttlMs !== null) return { kind: { ttlMs } };
  return owner === containerOwner ? { kind: 'container' } : {};
}

function parse<Value>(schema: z.ZodType<Value>, text: string, at: number): Value {
  try {
    const parsed = schema.safeParse(JSON.parse(text));
    if (parsed.success) return parsed.data;
    throw wrong(at, describeProblem(parsed.error));
  } catch (failure) {
    throw failure instanceof SyntaxError ? wrong(at, backupMessages.invalidJson) : failure;
  }
}

export function wrong(at: number, what: DisplayText): MalformedInput {
  return new MalformedInput(backupMessages.atLine({ line: at, problem: what }));
}
