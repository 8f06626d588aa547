/** Unsaved edits to drill files, by name, and to server files, by absolute path. They survive navigation. */
import type { Action } from './action.ts';

/** `version` is that of the drill file when its editing began. */
export type FileDrafts = ReadonlyMap<string, { readonly text: string; readonly version: string | undefined }>;

export function reduceFileDrafts(drafts: FileDrafts, action: Action): FileDrafts {
  if (action.kind !== 'file.edited' && action.kind !== 'file.saved') return drafts;
  const { file, version } = action;
  const draft = drafts.get(file);
  const next = new Map(drafts);
  next.delete(file);
  if (action.kind === 'file.edited' && action.text !== null)
    next.set(file, { text: action.text, version: draft?.version ?? version });
  // What was typed during the save is a new draft.
  if (action.kind === 'file.saved' && draft !== undefined && draft.text !== action.text)
    next.set(file, { text: draft.text, version });
  return next;
}
