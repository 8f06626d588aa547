/** Writes a text export atomically. Only the owner can read it, because ACLs contain password hashes. */
import { open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { ExportOutcome } from '../../../api/backups.ts';
import type { Zxid } from '../../../base/ids.ts';
import { childPathOf } from '../../../base/path.ts';
import { syncFolder } from '../../../supervisor/sync-folder.ts';
import { compareTrees, resolveInSubtree, type SubtreeRef } from '../../../zk/merge/compare-trees.ts';
import { isSession } from '../../../zk/owner.ts';
import { Tree } from '../../../zk/tree.ts';
import { encodeBundleHeader, encodeBundleTrailer, encodeBundleZnode } from './bundle.ts';

const charactersPerWrite = 1024 * 1024;

export interface BundleContent extends SubtreeRef {
  /** Original path of the subtree. */
  readonly origin: string;
  readonly ensemble: string;
  readonly zxid: Zxid;
}

export async function writeBundle(path: string, content: BundleContent): Promise<ExportOutcome> {
  const draft = `${path}.draft`;
  const file = await open(draft, 'w', 0o600);
  try {
    const count = { znodes: 0, skipped: 0 };
    let text = '';
    // `writeFile` throws on a full disk, whereas `write` may just return a short count.
    for (const line of linesOf(content, count)) {
      text += `${line}\n`;
      if (text.length < charactersPerWrite) continue;
      await file.writeFile(text);
      text = '';
    }
    await file.writeFile(text);
    await file.sync();
    const { size: sizeBytes } = await file.stat();
    await file.close();
    await rename(draft, path);
    syncFolder(dirname(path));
    return { ...count, sizeBytes, zxid: String(content.zxid) };
  } catch (failure) {
    await file.close();
    await rm(draft, { force: true });
    throw failure;
  }
}

function* linesOf(
  { tree, path, origin, ensemble, zxid }: BundleContent,
  count: { znodes: number; skipped: number },
): Generator<string, void> {
  yield encodeBundleHeader({ path: origin, ensemble, zxid: String(zxid) });
  // Comparing with an empty tree lists every exportable znode as added.
  for (const { below, what, after } of compareTrees({ tree: new Tree(), path }, { tree, path })) {
    if (what === 'added' && after !== undefined) {
      count.znodes += 1;
      const children = after
        .childNames()
        .map((name) => tree.get(childPathOf(resolveInSubtree({ path }, below), name)));
      const exported = children.filter((child) => child !== undefined && !isSession(child.owner)).length;
      yield encodeBundleZnode(below === '' ? '/' : below, after, exported);
    } else {
      count.skipped += 1;
    }
  }
  yield encodeBundleTrailer(count.znodes);
}
