/** The exact paths that the sessions of one run have owned, watched or sent requests to, with the times. */

import { withoutIds } from '#base/path-pattern.ts';
import type { RequestKind } from '#engine/observation/traced-requests.ts';
import { type WatchKind, watchKinds } from '../../client-history/watch-kinds.ts';

/** The names of a run with more uses than this are not compared. */
export const usesMax = 200_000;

export interface Use {
  readonly kind: 'ephemeral' | WatchKind | RequestKind;
  /** The key that it shares with its siblings. */
  readonly key: string;
  readonly path: string;
  readonly session: string;
  readonly firstMs: number;
  lastMs: number;
}

export type Uses = Map<string, Use>;

export const hasAllUses = ({ uses }: { readonly uses: Uses }): boolean => uses.size < usesMax;

type Subject = Pick<Use, 'kind' | 'path' | 'session'>;

const heldKinds: readonly Use['kind'][] = ['ephemeral', ...watchKinds];
export const isHeld = ({ kind }: Pick<Use, 'kind'>): boolean => heldKinds.includes(kind);

/** The requests of a loop to ever new sequential znodes are one use. */
export const keyOfUse = ({ kind, path, session }: Subject): string =>
  `${session} ${kind} ${isHeld({ kind }) ? path : withoutIds(path)}`;

export function addUse(uses: Uses, use: Subject & Pick<Use, 'key'>, atMs: number): void {
  const id = keyOfUse(use);
  const known = uses.get(id);
  if (known !== undefined) known.lastMs = atMs;
  else if (uses.size < usesMax) uses.set(id, { ...use, firstMs: atMs, lastMs: atMs });
}
