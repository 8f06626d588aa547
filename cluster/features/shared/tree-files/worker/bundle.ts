/**
 * The text export format ("bundle"): one JSON object per line, suitable for diffs and version control.
 *
 *   {"format":"muster-tree","version":1,"path":"/config","chroot":"",…}
 *   {"path":"/","text":"on"}
 *   {"path":"/a","base64":"AAEC","acl":["digest:ann:…=:cdrwa"],"kind":"container","versions":[3,1]}
 *   {"path":"/b","unreadable":true}
 *   {"end":true,"znodes":2}
 *
 * Version 2 is the export of another history. It also has a line for each znode that this history changed:
 *
 *   {"change":"deleted","path":"/c","expected":{"mzxid":"4294967298","aversion":0}}
 */

import { isUtf8 } from 'node:buffer';
import { z } from 'zod';
import { localizeProblem } from '#api/validation.ts';
import { MalformedInput } from '#base/bytes.ts';
import { zxid } from '#base/ids.ts';
import { absolutePath, isValidPath, rootPath } from '#base/path.ts';
import { isResolvedAcl, openAcl } from '#engine/store/acl.ts';
import type { SpecifiedFields } from '#engine/store/merge/compare-trees.ts';
import { changeKinds, type HistoryChange, type HistoryChanges } from '#engine/store/merge/merge-history.ts';
import { containerOwner, noOwner, type Owner, ttlMsMax, ttlOf, ttlOwner } from '#engine/store/owner.ts';
import { type Acl, permissions } from '#engine/store/records.ts';
import type { Znode } from '#engine/store/znode.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';
import { formatAcl, parseAcl } from './acl-text.ts';

const newestFormat = 2;
const versionsMax = 2 ** 31 - 1;
const version = z.number().int().min(-1).max(versionsMax);

const headerSchema = z.object({
  format: z.literal('muster-tree'),
  version: z.int().min(1),
  /** Original path of the exported subtree. */
  path: z.string(),
  /** What `path` is relative to; empty if it is absolute. Without it, the chroot is unknown. */
  chroot: z.string().optional(),
  ensemble: z.string(),
  zxid: z.string(),
});
type Header = z.infer<typeof headerSchema>;

/** A znode with neither `text` nor `base64` has empty data. */
const znodeSchema = z.strictObject({
  /** Relative to the exported subtree, whose root is `/`. */
  path: z.string(),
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
  /** An ACL hid this subtree from the export. An import leaves it unchanged. */
  unreadable: z.literal(true).optional(),
});
const changeSchema = z.strictObject({
  change: z.enum(changeKinds),
  path: z.string(),
  expected: z.strictObject({ mzxid: z.string().regex(/^\d{1,16}$/), aversion: version }).nullable(),
});
const trailerSchema = z.strictObject({ end: z.literal(true), znodes: z.number() });

export function encodeBundleHeader(
  content: Pick<Header, 'path' | 'chroot' | 'ensemble' | 'zxid'>,
  formatVersion: 1 | 2 = 1,
): string {
  return JSON.stringify({ format: 'muster-tree', version: formatVersion, ...content } satisfies Header);
}

type ExportedZnode = Pick<Znode, 'data' | 'owner' | 'version' | 'aversion' | 'childrenCreated'> & {
  readonly acl: Pick<Znode['acl'], 'acl'>;
};

/** `path` is relative to the exported subtree. */
export function encodeBundleZnode(
  path: string,
  { data, acl, owner, version: dataVersion, aversion, childrenCreated }: ExportedZnode,
  childrenExported: number,
): string {
  const { text, base64 } = encodeData(data);
  // Undefined fields are omitted, and are much faster than conditional spreads.
  return JSON.stringify({
    path,
    text,
    base64,
    acl: isOpenAcl(acl.acl) ? undefined : acl.acl.map(formatAcl),
    kind: kindOf(owner),
    versions: dataVersion === 0 && aversion === 0 ? undefined : [dataVersion, aversion],
    sequence: childrenCreated > childrenExported ? childrenCreated : undefined,
  } satisfies z.infer<typeof znodeSchema>);
}

export function encodeBundleUnreadable(path: string): string {
  return JSON.stringify({ path, unreadable: true } satisfies z.infer<typeof znodeSchema>);
}

export function encodeBundleChange(path: string, { change, expected }: HistoryChange): string {
  const encoded = expected && { ...expected, mzxid: String(expected.mzxid) };
  return JSON.stringify({ change, path, expected: encoded } satisfies z.infer<typeof changeSchema>);
}

export function encodeBundleTrailer(znodes: number): string {
  return JSON.stringify({ end: true, znodes } satisfies z.infer<typeof trailerSchema>);
}

/** Where and when a file was written. Only a backup has the time. */
interface Provenance {
  readonly ensemble: string;
  readonly zxid: string;
  readonly takenAtMs?: number;
}

export interface ParsedBundle {
  readonly imported: ImportedTree;
  /** Original path of the subtree, including the chroot unless that is `unrecorded`. */
  readonly path: string;
  /** Null if the file specifies every field of every znode. */
  readonly specified: SpecifiedFields | null;
  /** The subtrees that the export could not read, relative to its root. */
  readonly unreadable?: readonly string[];
  /** Only in the export of another history. */
  readonly changes?: HistoryChanges | undefined;
  /** What the file does not say about the original place of its znodes. */
  readonly unrecorded?: 'chroot' | 'parent' | undefined;
  /** Absent for the files of other programs. */
  readonly provenance?: Provenance;
  /** The znodes for which the file has a mask instead of the value. They are not in the tree. */
  readonly masked?: readonly string[];
}

export class BundleReader {
  readonly #imported: ImportedTree;
  readonly #unreadable: string[] = [];
  readonly #changes = new Map<string, HistoryChange>();
  #header: Header | null = null;
  #isComplete = false;

  constructor(imported = new ImportedTree()) {
    this.#imported = imported;
  }

  readLine(text: string, lineNumber: number): void {
    if (this.#header === null) this.#header = parseHeader(text, lineNumber);
    else if (this.#isComplete && text.trim() !== '')
      throw lineError(lineNumber, backupMessages.trailingContent);
    else if (/^\s*\{\s*"(end|znodes)"/.test(text)) this.#readTrailer(text, lineNumber);
    else if (this.#header.version === 2 && /^\s*\{\s*"change"/.test(text)) this.#readChange(text, lineNumber);
    else if (!this.#isComplete) this.#readZnode(text, lineNumber);
  }

  finish(lines: number): ParsedBundle {
    if (this.#header === null || !this.#isComplete) throw lineError(lines, backupMessages.exportTruncated);
    const { path, chroot, ensemble, zxid: lastZxid } = this.#header;
    // The export of another history comes from a server's files, whose paths are absolute.
    const isHistory = this.#header.version === 2;
    return {
      imported: this.#imported,
      path: absolutePath(path, chroot || rootPath),
      specified: null,
      provenance: { ensemble, zxid: lastZxid },
      unreadable: this.#unreadable,
      changes: isHistory ? this.#changes : undefined,
      unrecorded: chroot === undefined && !isHistory ? 'chroot' : undefined,
    };
  }

  #readChange(text: string, lineNumber: number): void {
    const { path, change, expected } = parse(changeSchema, text, lineNumber);
    this.#changes.set(path, { change, expected: expected && { ...expected, mzxid: Number(expected.mzxid) } });
  }

  #readTrailer(text: string, lineNumber: number): void {
    const { znodes } = parse(trailerSchema, text, lineNumber);
    const { count } = this.#imported.tree;
    if (znodes !== count)
      throw lineError(lineNumber, backupMessages.znodeCountMismatch({ count, expected: znodes }));
    this.#isComplete = true;
  }

  #readZnode(text: string, lineNumber: number): void {
    const {
      path,
      kind,
      versions: [dataVersion, aclVersion] = [0, 0],
      acl,
      sequence = 0,
      ...rest
    } = parse(znodeSchema, text, lineNumber);
    if (rest.unreadable) {
      this.#unreadable.push(path);
      return;
    }
    const owner = kind === undefined ? noOwner : kind === 'container' ? containerOwner : ttlOwner(kind.ttlMs);
    addZnode(this.#imported, lineNumber, {
      path,
      data: decodeData(rest),
      acl: acl?.map(parseAcl) ?? openAcl,
      owner,
      versions: [dataVersion, aclVersion],
      sequence,
    });
  }
}

interface ParsedZnode {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  readonly owner: Owner;
  readonly versions: readonly [number, number];
  readonly sequence: number;
}

function addZnode(
  imported: ImportedTree,
  lineNumber: number,
  { path, data, acl, owner, versions, sequence }: ParsedZnode,
): void {
  if (!isResolvedAcl(acl)) throw lineError(lineNumber, backupMessages.invalidAcl);
  const times = { czxid: zxid(0), mzxid: zxid(0), pzxid: zxid(0), ctimeMs: 0, mtimeMs: 0 };
  const fields = { owner, ...times, version: versions[0], aversion: versions[1], childrenCreated: sequence };
  try {
    imported.znode({ path, data, acl, fields });
  } catch (failure) {
    throw failure instanceof MalformedInput ? lineError(lineNumber, errorText(failure)) : failure;
  }
}

export function isOpenAcl(acl: readonly Acl[]): boolean {
  const [entry] = acl;
  return acl.length === 1 && entry?.scheme === 'world' && entry.permissions === permissions.all;
}

/** Uses text only if the bytes survive a UTF-8 round trip. */
export function encodeData(data: Uint8Array | null): Pick<z.infer<typeof znodeSchema>, 'text' | 'base64'> {
  if (data === null) return { text: null };
  if (data.length === 0) return {};
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.length);
  return isUtf8(bytes) ? { text: bytes.toString('utf8') } : { base64: bytes.toString('base64') };
}

export function decodeData({
  text,
  base64,
}: Pick<z.infer<typeof znodeSchema>, 'text' | 'base64'>): Uint8Array | null {
  if (text === null) return null;
  return base64 === undefined ? Buffer.from(text ?? '') : Buffer.from(base64, 'base64');
}

function kindOf(owner: Owner): z.infer<typeof znodeSchema>['kind'] {
  const ttlMs = ttlOf(owner);
  if (ttlMs !== null) return { ttlMs };
  return owner === containerOwner ? 'container' : undefined;
}

function parseHeader(text: string, lineNumber: number): Header {
  const { version: format } = parse(headerSchema.pick({ version: true }), text, lineNumber);
  if (format > newestFormat) throw lineError(lineNumber, serverMessages.newerFormat({ format }));
  return parse(headerSchema, text, lineNumber);
}

function parse<Value extends object>(schema: z.ZodType<Value>, text: string, lineNumber: number): Value {
  try {
    const parsed = schema.safeParse(JSON.parse(text));
    if (!parsed.success) throw lineError(lineNumber, localizeProblem(parsed.error));
    const { data } = parsed;
    // Checked outside the schemas, because Zod issues cannot carry translatable messages.
    if ('path' in data && !isValidPath(String(data.path)))
      throw lineError(lineNumber, backupMessages.invalidPath);
    if ('chroot' in data && data.chroot !== '' && !isValidPath(String(data.chroot)))
      throw lineError(lineNumber, backupMessages.invalidPath);
    if ('text' in data && 'base64' in data) throw lineError(lineNumber, backupMessages.ambiguousData);
    return data;
  } catch (failure) {
    throw failure instanceof SyntaxError ? lineError(lineNumber, backupMessages.invalidJson) : failure;
  }
}

export function lineError(lineNumber: number, problem: DisplayText): MalformedInput {
  return new MalformedInput(backupMessages.atLine({ line: lineNumber, problem }));
}
