/** Reads an undo file, and tells the values and ACLs that its write left from those of another client. */
import { ok } from '#base/result.ts';
import { catchFileErrors, withFileContext } from '#control/jobs/unusable-file.ts';
import { openAcl } from '#engine/store/acl.ts';
import type { Acl, Stat } from '#engine/store/records.ts';
import { parseAcl } from '#features/shared/tree-files/worker/acl-text.ts';
import { decodeData } from '#features/shared/tree-files/worker/bundle.ts';
import {
  digestOf,
  type ParentState,
  readUndoLines,
  type UndoRecord,
} from '#features/shared/znodes/undo/files/undo-format.ts';

/** A record without its old value, which is read only if the undo must put it back. */
export interface SavedZnode extends Pick<UndoRecord, 'change' | 'value' | 'isEphemeral'> {
  readonly old?: {
    /** The digest is absent if the write changed only the ACL. */
    readonly digest: string | undefined;
    readonly acl: readonly Acl[];
    readonly version: number;
    readonly aversion: number;
    readonly sequence: number;
  };
  readonly acl?: { readonly acl: readonly Acl[]; readonly version: number };
}

export interface SavedWrite {
  /** The last transaction before the write. */
  readonly zxid: number;
  /** The last transaction after the write, or infinity if the file does not have it. */
  readonly lastZxid: number;
  /**
   * Whether the file records the end of the write. It does not after a crash. `znodes` then also has the znodes that
   * the write did not reach.
   */
  readonly isEnded: boolean;
  /** Whether the write has ended with a response for every znode. */
  readonly isComplete: boolean;
  /** In the order of the records, which is that of the writes for the znodes that the write creates. */
  readonly znodes: ReadonlyMap<string, SavedZnode>;
  /** The znodes whose writes a server has confirmed. */
  readonly confirmed: ReadonlySet<string>;
  /** The last znode that the write's last transaction was to create, if it has created any. */
  readonly lastAnnounced?: string;
  readonly lastParent?: ParentState | undefined;
}

const hasOldValue = ({ change, value }: UndoRecord): boolean => change === 'deleted' || value !== undefined;

/** Throws `MalformedInput` and system errors. */
export async function readSavedWrite(file: string): Promise<SavedWrite> {
  const znodes = new Map<string, SavedZnode>();
  const sent = new Set<string>();
  let lastSent: readonly string[] = [];
  const acls = new Map<string, readonly Acl[]>();
  const aclOf = (entries: readonly string[] | undefined) => {
    if (entries === undefined) return openAcl;
    const key = entries.join('\n');
    const acl = acls.get(key) ?? entries.map(parseAcl);
    acls.set(key, acl);
    return acl;
  };
  const write = { zxid: 0, lastZxid: Number.POSITIVE_INFINITY, isEnded: false, znodes, confirmed: sent };
  await readUndoLines(file, (line) => {
    if ('format' in line) write.zxid = line.zxid;
    else if ('end' in line) Object.assign(write, { isEnded: true, lastZxid: line.zxid ?? write.lastZxid });
    else if ('sending' in line)
      Object.assign(write, { lastAnnounced: line.sending, lastParent: line.parent });
    else if ('sent' in line) {
      lastSent = line.sent;
      for (const path of line.sent) sent.add(path);
    }
    // A write that plans again after a conflict saves its remaining znodes again.
    else if (!sent.has(line.path)) {
      const { path, old, acl, ...fields } = line;
      znodes.set(path, {
        ...fields,
        ...(old && {
          old: {
            digest: hasOldValue(line) ? digestOf(decodeData(old)) : undefined,
            acl: aclOf(old.acl),
            version: old.version,
            aversion: old.aversion,
            sequence: old.sequence,
          },
        }),
        ...(acl && { acl: { acl: aclOf(acl.entries), version: acl.version } }),
      });
    }
  });
  const isComplete = Number.isFinite(write.lastZxid) && [...znodes.keys()].every((path) => sent.has(path));
  if (write.isEnded) for (const path of znodes.keys()) if (!sent.has(path)) znodes.delete(path);
  // An end without a zxid follows a request that got no response.
  if (write.isEnded && write.lastZxid === Number.POSITIVE_INFINITY)
    for (const path of lastSent) sent.delete(path);
  return { ...write, isComplete };
}

/** Calls `take` with the old value of each path that `isWanted` selects. Throws like `readSavedWrite`. */
export function readOldValues(
  file: string,
  isWanted: (path: string) => boolean,
  take: (path: string, data: Uint8Array | null) => void,
): Promise<void> {
  return readUndoLines(file, (line) => {
    if ('change' in line && line.old !== undefined && hasOldValue(line) && isWanted(line.path))
      take(line.path, decodeData(line.old));
  });
}

/**
 * Whether the write was the last to set the znode's value. The version reveals a client that has set the same value,
 * and the zxid reveals one that has created the znode again.
 */
export function wroteValue({ znodes, zxid, lastZxid }: SavedWrite, path: string, stat: Stat): boolean {
  return stat.version === znodes.get(path)?.value?.version && stat.mzxid > zxid && stat.mzxid <= lastZxid;
}

/** Whether the write was the last to set the znode's ACL. It may set an ACL with a temporary entry first. */
export function wroteAcl({ znodes, lastZxid }: SavedWrite, path: string, stat: Stat): boolean {
  const { old, acl } = znodes.get(path) ?? {};
  if (acl === undefined || stat.czxid > lastZxid) return false;
  return stat.aversion > (old?.aversion ?? -1) && stat.aversion <= Math.max(1, acl.version);
}

/** Returns null if the file is damaged or cannot be read. */
export async function readUnlessDamaged(file: string): Promise<SavedWrite | null> {
  const saved = await catchFileErrors(async () =>
    ok(await withFileContext(file, () => readSavedWrite(file))),
  );
  return saved.ok ? saved.value : null;
}
