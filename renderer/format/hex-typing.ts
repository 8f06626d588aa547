/** Maps hex editor keystrokes to caret moves and byte patches. */
import { type BytePatch, createPatch } from './byte-edit.ts';
import { hexRowBytes, utf8Bytes } from './bytes.ts';

export type HexColumn = 'hex' | 'text';

export interface HexState {
  /** Byte offset of the caret. */
  readonly at: number;
  /** Start of the selection. Equals `at` if nothing is selected. */
  readonly anchor: number;
  readonly column: HexColumn;
  readonly inserts: boolean;
  /** True after the high nibble has been typed. */
  readonly half: boolean;
}

export const initialHexState: HexState = { at: 0, anchor: 0, column: 'hex', inserts: false, half: false };

export interface HexStep {
  readonly state: HexState;
  readonly patch: BytePatch | null;
}

/** `to` is exclusive. */
export function selectedRange(
  { at, anchor }: HexState,
  length: number,
): { readonly from: number; readonly to: number } {
  const from = Math.min(at, anchor, length);
  const to = at === anchor ? from : Math.min(Math.max(at, anchor) + 1, length);
  return { from, to };
}

export function moveCaret(
  state: HexState,
  to: { readonly at: number; readonly length: number; readonly extend: boolean },
): HexState {
  const at = Math.max(0, Math.min(to.at, to.length));
  return { ...state, at, anchor: to.extend ? state.anchor : at, half: false };
}

/** Replaces the selection. Without one, inserts or overwrites according to the mode. */
export function writeBytes(state: HexState, bytes: Uint8Array, added: Uint8Array): HexStep {
  const { from, to } = selectedRange(state, bytes.length);
  const remove = to > from ? to - from : state.inserts ? 0 : Math.min(added.length, bytes.length - from);
  const at = from + added.length;
  return {
    state: { ...state, at, anchor: at, half: false },
    patch: createPatch(bytes, { at: from, remove, added }),
  };
}

export function typeCharacter(state: HexState, bytes: Uint8Array, char: string): HexStep {
  if (state.column === 'text') return writeBytes(state, bytes, utf8Bytes(char));
  if (!/^[0-9a-fA-F]$/.test(char)) return { state, patch: null };
  const digit = Number.parseInt(char, 16);
  const { from, to } = selectedRange(state, bytes.length);
  const before = bytes[from] ?? 0;
  if (state.half) {
    const second = writeBytes({ ...state, inserts: false }, bytes, Uint8Array.of((before & 0xf0) | digit));
    return { ...second, state: { ...second.state, inserts: state.inserts } };
  }
  const rest = state.inserts || to > from ? 0 : before & 0x0f;
  const { patch } = writeBytes(state, bytes, Uint8Array.of((digit << 4) | rest));
  return { state: { ...state, at: from, anchor: from, half: true }, patch };
}

export function deleteBytes(state: HexState, bytes: Uint8Array, key: 'Backspace' | 'Delete'): HexStep {
  const { from, to } = selectedRange(state, bytes.length);
  if (to > from) return deleteRange(state, bytes, { from, to });
  const start = key === 'Backspace' ? from - 1 : from;
  if (start < 0 || start >= bytes.length) return { state, patch: null };
  return deleteRange(state, bytes, { from: start, to: start + 1 });
}

const noBytes = new Uint8Array(0);

function deleteRange(
  state: HexState,
  bytes: Uint8Array,
  { from, to }: { readonly from: number; readonly to: number },
): HexStep {
  const patch = createPatch(bytes, { at: from, remove: to - from, added: noBytes });
  return { state: { ...state, at: from, anchor: from, half: false }, patch };
}

/** Returns null for keys that do not move the caret. */
export function caretTarget(
  key: string,
  caret: {
    readonly at: number;
    readonly length: number;
    readonly withControl: boolean;
    readonly pageBytes: number;
  },
): number | null {
  const { at, length, withControl, pageBytes } = caret;
  const rowStart = at - (at % hexRowBytes);
  switch (key) {
    case 'ArrowLeft':
      return at - 1;
    case 'ArrowRight':
      return at + 1;
    case 'ArrowUp':
      return at < hexRowBytes ? at : at - hexRowBytes;
    case 'ArrowDown':
      return at + hexRowBytes;
    case 'PageUp':
      return at - pageBytes;
    case 'PageDown':
      return at + pageBytes;
    case 'Home':
      return withControl ? 0 : rowStart;
    case 'End':
      return withControl ? length : rowStart + hexRowBytes - 1;
    default:
      return null;
  }
}
