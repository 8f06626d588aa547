/** Reads an undo file, and decides for each of its znodes whether another client has changed it since. */
import { openAcl } from '../../../engine/store/acl.ts';
import type { Acl, Stat } from '../../../engine/store/records.ts';
import { parseAcl } from '../../tree-files/worker/acl-text.ts';
import { decodeData } from '../../tree-files/worker/bundle.ts';
import { matchesAcl } from '../subtree/znode-facts.ts';
import { digestOf, readUndoLines, type UndoRecord } from './files/undo-format.ts';

/** The version that a write gave a value or an ACL. `zxid` is a transaction after the write, if one is known. */
interface Mark {
  readonly version: number;
  readonly zxid: number | null;
}

/** A record without its value, which is read only if it must be put back. */
export interface SavedZnode {
  readonly change: UndoRecord['change'];
  readonly old?: { readonly digest: string; readonly acl: readonly Acl[] } & Pick<
    NonNullable<UndoRecord['old']>,
    'version' | 'sequence'
  >;
  readonly value?: { readonly digest: string; readonly marks: Mark[] };
  readonly acl?: { readonly acl: readonly Acl[]; readonly marks: Mark[] };
}

export interface SavedWrite {
  /** The last transaction before the write. */
  readonly zxid: number;
  /** False after a crash. `znodes` then also has those that the write did not reach. */
  readonly isEnded: boolean;
  readonly znodes: ReadonlyMap<string, SavedZnode>;
}

/**
 * `laterUndos` are the files of the undos that followed. If they returned a znode to the state in which this write
 * left it, its higher version is not another client's change. Throws `MalformedInput` and system errors.
 */
export async function readSavedWrite(file: string, laterUndos: readonly string[] = []): Promise<SavedWrite> {
  const znodes = new Map<string, SavedZnode>();
  const sent = new Set<string>();
  const acls = new Map<string, readonly Acl[]>();
  const aclOf = (entries: readonly string[] | undefined) => {
    if (entries === undefined) return openAcl;
    const key = entries.join('\n');
    const acl = acls.get(key) ?? entries.map(parseAcl);
    acls.set(key, acl);
    return acl;
  };
  const ends = { zxid: 0, isEnded: false, lastZxid: null as number | null };
  const markOf = (version: number): Mark => ({
    version,
    get zxid() {
      return ends.lastZxid;
    },
  });
  await readUndoLines(file, (line) => {
    if ('format' in line) ends.zxid = line.zxid;
    else if ('end' in line) Object.assign(ends, { isEnded: true, lastZxid: line.zxid });
    else if ('sent' in line) for (const path of line.sent) sent.add(path);
    // A write that plans again after a conflict saves its remaining znodes again.
    else if (!sent.has(line.path)) {
      const { path, change, old, value, acl } = line;
      znodes.set(path, {
        change,
        ...(old && {
          old: {
            digest: digestOf(decodeData(old)),
            acl: aclOf(old.acl),
            version: old.version,
            sequence: old.sequence,
          },
        }),
        ...(value && { value: { digest: value.digest, marks: [markOf(value.version)] } }),
        ...(acl && { acl: { acl: aclOf(acl.entries), marks: [markOf(acl.version)] } }),
      });
    }
  });
  if (ends.isEnded) for (const path of znodes.keys()) if (!sent.has(path)) znodes.delete(path);
  for (const later of laterUndos)
    for (const [path, { value, acl }] of (await readSavedWrite(later)).znodes) {
      const own = znodes.get(path);
      own?.value?.marks.push(...(value?.marks ?? []));
      own?.acl?.marks.push(...(acl?.marks ?? []));
    }
  return { zxid: ends.zxid, isEnded: ends.isEnded, znodes };
}

/** Calls `take` with the old value of each znode that `isWanted` selects. Throws like `readSavedWrite`. */
export function readOldValues(
  file: string,
  isWanted: (record: UndoRecord) => boolean,
  take: (path: string, data: Uint8Array | null, digest: string) => void,
): Promise<void> {
  return readUndoLines(file, (line) => {
    if (!('change' in line) || line.old === undefined || !isWanted(line)) return;
    const data = decodeData(line.old);
    take(line.path, data, digestOf(data));
  });
}

/**
 * Whether a value is still that of the write. The digest alone misses a client that has set the same value, and the
 * version misses one that has created the znode again.
 */
export function isValueAsWritten({ value }: SavedZnode, stat: Stat, digest: string): boolean {
  return (
    value?.digest === digest &&
    value.marks.some(({ version, zxid }) => stat.version === version && stat.mzxid <= (zxid ?? stat.mzxid))
  );
}

/** A new parent gets its final ACL with a second request, which adds one to its ACL version. */
export function isAclAsWritten({ acl, change }: SavedZnode, stat: Stat, current: readonly Acl[]): boolean {
  if (acl === undefined) return false;
  const isExpected = ({ version, zxid }: Mark) =>
    stat.czxid <= (zxid ?? stat.czxid) &&
    (stat.aversion === version || ((change === 'created' || version === 0) && stat.aversion === version + 1));
  // The server replaces `auth` with the identities of the writer.
  const hasAuth = acl.acl.some(({ scheme }) => scheme === 'auth');
  const literal = acl.acl.filter(({ scheme }) => scheme !== 'auth');
  return acl.marks.some(isExpected) && matchesAcl(current, hasAuth ? [...current, ...literal] : literal);
}
