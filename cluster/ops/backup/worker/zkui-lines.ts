/** Reads zkui exports (`/path=name=value`). They specify znode data, but no ACLs and no data for parents. */
import { assert } from '../../../base/assert.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { zxid } from '../../../base/ids.ts';
import { isValidPath, parentPath, rootPath } from '../../../base/path.ts';
import { zkuiValue } from '../../../base/text-format.ts';
import { openAcl } from '../../../zk/acl.ts';
import { ForeignTree } from '../../../zk/apache-files/foreign-tree.ts';
import { type Part, placeOf } from '../../../zk/merge/compare-trees.ts';
import { nobody } from '../../../zk/owner.ts';
import type { Tree } from '../../../zk/tree.ts';
import type { Znode } from '../../../zk/znode.ts';
import { wrong } from './bundle.ts';

/** By path: `data` if the file specifies the data, `place` if the znode is only an implied parent. */
export type ToldParts = ReadonlyMap<string, 'data' | 'place'>;

const depthMax = 1_000;
/** Total length of the paths that a file implies as parents; it grows with the square of a path's depth. */
const parentCharactersMax = 32_000_000;

const never = { zxid: zxid(0), timeMs: 0 };

/** Throws `MalformedInput` with the line number. */
export class ZkuiReader {
  readonly #foreign = new ForeignTree();
  readonly #told = new Map<string, 'data' | 'place'>();
  #parentCharacters = 0;

  constructor() {
    this.#place(rootPath, 0);
  }

  take(indented: string, at: number): void {
    const line = indented.trimStart();
    if (line.startsWith('#')) return;
    const [, path = '', name = '', value = ''] = /^(\/[^=]*)=([^=]+)=(.*)$/s.exec(line) ?? [];
    if (path === '') throw wrong(at, backupMessages.zkuiInvalidLine);
    const place = path === rootPath ? `/${name}` : `${path}/${name}`;
    if (place.split('/', depthMax + 2).length > depthMax + 1)
      throw wrong(at, backupMessages.zkuiPathTooDeep({ levels: depthMax }));
    if (!isValidPath(place))
      throw wrong(at, backupMessages.zkuiInvalidPath({ path: JSON.stringify(place.slice(0, 200)) }));
    if (this.#told.get(place) === 'data') throw wrong(at, backupMessages.zkuiDuplicatePath({ path: place }));
    const { tree } = this.#foreign;
    const znode = tree.get(place) ?? this.#place(place, at);
    tree.setData(znode, { data: Buffer.from(zkuiValue(value)), version: 0 }, never);
    this.#told.set(place, 'data');
  }

  finish(): { readonly foreign: ForeignTree; readonly path: string; readonly told: ToldParts } {
    return { foreign: this.#foreign, path: rootPath, told: this.#told };
  }

  #place(path: string, at: number): Znode {
    const missing: string[] = [];
    for (let above = path; !this.#told.has(above); above = parentPath(above)) {
      if (above !== path) this.#parentCharacters += above.length;
      if (this.#parentCharacters > parentCharactersMax) throw wrong(at, backupMessages.zkuiTooManyParents);
      missing.push(above);
      this.#told.set(above, 'place');
    }
    const times = { czxid: never.zxid, mzxid: never.zxid, pzxid: never.zxid, ctimeMs: 0, mtimeMs: 0 };
    const fields = { owner: nobody, ...times, version: 0, aversion: 0, childrenCreated: 0 };
    for (const one of missing.reverse())
      this.#foreign.znode({ path: one, data: new Uint8Array(0), acl: openAcl, fields });
    const placed = this.#foreign.tree.get(path);
    assert(placed !== undefined, 'the created znode is missing', { path });
    return placed;
  }
}

/** Copies unspecified fields from the destination tree, so that the merge leaves them unchanged. */
export function keepUntold(
  told: ToldParts,
  { tree, into }: { readonly tree: Tree; readonly into: Part },
): void {
  for (const [path, part] of told) {
    const znode = tree.get(path);
    const live = into.tree.get(placeOf(into, path === rootPath ? '' : path));
    if (znode === undefined || live === undefined) continue;
    tree.setAcl(znode, { acl: live.acl.acl, aversion: znode.aversion });
    if (part === 'place') tree.setData(znode, { data: live.data, version: znode.version }, never);
  }
}
