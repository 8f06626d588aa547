/** Caret, selection, clipboard and undo handling for the hex editor. */
import { type KeyboardEvent, useCallback, useMemo, useRef, useState } from 'react';
import { applyPatch, type BytePatch, inverse } from '../format/byte-edit.ts';
import { fromHexText, utf8Bytes } from '../format/bytes.ts';
import {
  chosenIn,
  erased,
  type HexColumn,
  type HexStep,
  initialHexState,
  moved,
  put,
  targetOf,
  typed,
} from '../format/hex-typing.ts';

const undoMax = 500;

export interface HexCaret {
  /** The caret offset and the selection [from, to). */
  readonly place: { readonly at: number; readonly from: number; readonly to: number };
  readonly column: HexColumn;
  readonly setColumn: (column: HexColumn) => void;
  readonly inserts: boolean;
  readonly setInserts: (inserts: boolean) => void;
  readonly put: (at: number, options: { readonly column: HexColumn; readonly extend: boolean }) => void;
  readonly choose: (from: number, to: number) => void;
  /** Returns true if the key was handled. */
  readonly press: (event: KeyboardEvent) => boolean;
  /** Formatted as text or hex, depending on the active column. */
  readonly copied: () => string;
  readonly paste: (text: string) => void;
  readonly cut: () => void;
}

interface Options {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly onChange: ((bytes: Uint8Array<ArrayBuffer>) => void) | undefined;
  readonly pageBytes: number;
}

export function useHexCaret({ bytes, onChange, pageBytes }: Options): HexCaret {
  const [state, setState] = useState(initialHexState);
  const past = useUndo({ bytes, onChange });
  const { length } = bytes;
  const { from, to } = chosenIn(state, length);
  const at = Math.min(state.at, length);

  const take = (step: HexStep) => {
    if (onChange === undefined) return;
    if (step.patch !== null) past.change(step.patch);
    setState(step.state);
  };
  const go = (next: number | null, extend = false) => {
    if (next !== null) setState(moved(state, { at: next, length, extend }));
    return next !== null;
  };

  const press = (event: KeyboardEvent): boolean => {
    const { key, shiftKey, altKey } = event;
    const withControl = event.ctrlKey || event.metaKey;
    if (go(targetOf(key, { at, length, withControl, pageBytes }), shiftKey)) return true;
    if (withControl) {
      const letter = key.toLowerCase();
      if (letter === 'a') setState({ ...state, anchor: 0, at: Math.max(0, length - 1) });
      else if (letter === 'z' || letter === 'y') go(past.travel(letter === 'z' && !shiftKey ? 'undo' : 'redo'));
      else return false;
      return true;
    }
    // In read-only mode, leave character keys to the global shortcuts.
    if (altKey || onChange === undefined) return false;
    if (key === 'Insert') setState({ ...state, inserts: !state.inserts });
    else if (key === 'Backspace' || key === 'Delete') take(erased(state, bytes, key));
    else if ([...key].length === 1) take(typed(state, bytes, key));
    else return false;
    return true;
  };

  const place = useMemo(() => ({ at, from, to }), [at, from, to]);
  const putCaret = useCallback<HexCaret['put']>((next, { column, extend }) => {
    setState((before) => ({
      ...before,
      at: next,
      anchor: extend ? before.anchor : next,
      column,
      half: false,
    }));
  }, []);
  return {
    place,
    column: state.column,
    setColumn: (column) => setState({ ...state, column, half: false }),
    inserts: state.inserts,
    setInserts: (inserts) => setState({ ...state, inserts }),
    put: putCaret,
    choose: (first, end) => setState({ ...state, anchor: first, at: end - 1, half: false }),
    press,
    copied: () => copiedText(bytes.subarray(from, to > from ? to : at + 1), state.column),
    paste: (text) => {
      const added = (state.column === 'hex' ? fromHexText(text) : null) ?? utf8Bytes(text);
      if (added.length > 0) take(put(state, bytes, added));
    },
    cut: () => to > from && take(erased(state, bytes, 'Delete')),
  };
}

/** An argument count for `String.fromCharCode` that is safe in every engine. */
const copiedTextMax = 8_192;

function copiedText(bytes: Uint8Array, column: HexColumn): string {
  if (column === 'text') return String.fromCharCode(...bytes.subarray(0, copiedTextMax));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

interface Undo {
  readonly change: (patch: BytePatch) => void;
  /** Returns the offset of the change, or null if there is nothing to undo or redo. */
  readonly travel: (direction: 'undo' | 'redo') => number | null;
}

function useUndo({ bytes, onChange }: Pick<Options, 'bytes' | 'onChange'>): Undo {
  const steps = useRef<{ readonly done: BytePatch[]; readonly undone: BytePatch[] }>({
    done: [],
    undone: [],
  });
  return {
    change(patch) {
      const { done, undone } = steps.current;
      done.push(patch);
      if (done.length > undoMax) done.shift();
      undone.length = 0;
      onChange?.(applyPatch(bytes, patch));
    },
    travel(direction) {
      const { done, undone } = steps.current;
      const isBack = direction === 'undo';
      const patch = (isBack ? done : undone).pop();
      if (patch === undefined) return null;
      (isBack ? undone : done).push(patch);
      onChange?.(applyPatch(bytes, isBack ? inverse(patch) : patch));
      return patch.at;
    },
  };
}
