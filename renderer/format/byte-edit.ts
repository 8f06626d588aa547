/** Reversible byte patches and byte search for the hex editor. */

export interface BytePatch {
  readonly at: number;
  readonly removed: Uint8Array;
  readonly added: Uint8Array;
}

type Bytes = Uint8Array<ArrayBuffer>;

export function createPatch(
  bytes: Uint8Array,
  edit: { readonly at: number; readonly remove: number; readonly added: Uint8Array },
): BytePatch {
  return { at: edit.at, removed: bytes.slice(edit.at, edit.at + edit.remove), added: edit.added };
}

export function applyPatch(bytes: Uint8Array, { at, removed, added }: BytePatch): Bytes {
  const patched = new Uint8Array(bytes.length - removed.length + added.length);
  patched.set(bytes.subarray(0, at));
  patched.set(added, at);
  patched.set(bytes.subarray(at + removed.length), at + added.length);
  return patched;
}

export function invertPatch({ at, removed, added }: BytePatch): BytePatch {
  return { at, removed: added, added: removed };
}

/** Searches from `from` and wraps around. Returns null if there is no match. */
export function findBytes(bytes: Uint8Array, pattern: Uint8Array, from: number): number | null {
  if (pattern.length === 0 || pattern.length > bytes.length) return null;
  const last = bytes.length - pattern.length;
  for (let step = 0; step <= last; step += 1) {
    const at = (from + step) % (last + 1);
    if (pattern.every((byte, index) => bytes[at + index] === byte)) return at;
  }
  return null;
}
