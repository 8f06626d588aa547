/** Unsaved edits to drill files, by file name. They survive navigation. */
import type { Action } from './action.ts';

export type DrillDrafts = ReadonlyMap<string, string>;

export function reduceDrillDrafts(drafts: DrillDrafts, action: Action): DrillDrafts {
  if (action.kind !== 'drillFile.edited') return drafts;
  const next = new Map(drafts);
  if (action.text === null) next.delete(action.file);
  else next.set(action.file, action.text);
  return next;
}
