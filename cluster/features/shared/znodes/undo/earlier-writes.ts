/** Tells a merge what the undo files of its cluster know about its destination. */
import { absolutePath, isWithin, relativePath } from '#base/path.ts';
import { ok } from '#base/result.ts';
import { catchFileErrors, withFileContext } from '#control/jobs/unusable-file.ts';
import { decodeData } from '#features/shared/tree-files/worker/bundle.ts';
import { mayBeDeletedAfter, missingSince } from '#features/shared/znodes/subtree/missing-since.ts';
import type {
  Destination,
  EarlierWrites,
  MergeRequest,
  TreeTarget,
} from '#features/shared/znodes/subtree/target.ts';
import type { UndoFolder } from '#features/shared/znodes/undo/files/undo-folder.ts';
import { digestOf, readUndoLines, type UndoLine } from '#features/shared/znodes/undo/files/undo-format.ts';
import { findDeletedByClients } from './deleted-by-clients.ts';
import { type FoundFile, findFiles, mayHaveWritten, type UndoTarget } from './list-files.ts';

type Versions = Map<string, { readonly version: number; readonly digest: string }>;

/** Most lines of a large file have the version 0, and are not parsed. */
const hasVersion = /^\{"path":.*"version":[1-9]/;

export function withUndoFolder(target: TreeTarget, undoFolder: UndoFolder): UndoTarget {
  const withFolder = { ...target, undoFolder };
  return {
    ...withFolder,
    earlierWrites: async (...query) => ok(await readEarlierWrites(withFolder, ...query)),
  };
}

async function readEarlierWrites(
  target: UndoTarget,
  request: MergeRequest,
  destination: Destination,
): Promise<EarlierWrites> {
  const { source, to, keepVersions } = request;
  const { tree } = destination;
  const root = source.undoing?.subject ?? { path: to };
  const found = await catchFileErrors(async () => ok(await findFiles(target, mayHaveWritten(root))));
  if (!found.ok) return { versions: new Map(), deleted: new Set(), unread: [target.undoFolder.path] };
  const files = found.value.files.filter(({ match }) => match !== 'other');
  const inSource = (path: string) =>
    isWithin(path, to) && source.tree.get(absolutePath(relativePath(path, to), source.path)) !== undefined;
  const { deleted, unread } = await findDeletedByClients({
    files: sinceFirstImport(files, request),
    isMissing: (path) => inSource(path) && tree.get(path) === undefined,
    isSameZnode: (path, _record, file) =>
      isSameImport(file, request) && mayBeDeletedAfter(file.header.zxid, path, tree),
    leftBy: (file) =>
      isSameImport(file, request) ? missingSince(file.header.zxid, request, destination) : [],
    // The import of another history reports success without a deleted znode, so it must be sure of the deletion.
    request: request.existing === 'unchanged' ? null : target.request,
    existing(path) {
      const znode = tree.get(path);
      return znode && { czxid: znode.czxid, digest: digestOf(znode.data) };
    },
  });
  const versions: Versions = new Map();
  const isNeeded = (path: string) => inSource(path) || isWithin(to, path);
  for (const { file } of keepVersions === false ? [] : files) {
    const take = (line: UndoLine) => 'change' in line && isNeeded(line.path) && noteVersions(line, versions);
    const read = await catchFileErrors(async () =>
      ok(await withFileContext(file, () => readUndoLines(file, take, (text) => hasVersion.test(text)))),
    );
    if (!read.ok && !unread.includes(file)) unread.push(file);
  }
  return { versions, deleted, unread };
}

const isSameImport = ({ header }: FoundFile, { source, to }: MergeRequest): boolean =>
  source.fingerprint !== undefined && header.source === source.fingerprint && header.path === to;

function sinceFirstImport(files: readonly FoundFile[], request: MergeRequest): readonly FoundFile[] {
  return request.recreate
    ? []
    : files.slice(0, files.findLastIndex((file) => isSameImport(file, request)) + 1);
}

/** The version that a write was about to leave counts too, because the write may have been applied. */
function noteVersions(
  { path, change, old, value, version: ofUnreadable = 0 }: Extract<UndoLine, { change: string }>,
  versions: Versions,
): void {
  const version = value?.version ?? old?.version ?? ofUnreadable;
  if (version <= (versions.get(path)?.version ?? 0)) return;
  // The record of an ACL change has no value, so it matches none.
  const digest = value?.digest ?? (old && change === 'deleted' ? digestOf(decodeData(old)) : '');
  versions.set(path, { version, digest });
}
