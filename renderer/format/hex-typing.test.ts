// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyPatch, findBytes, invertPatch } from './byte-edit.ts';
import {
  deleteBytes,
  type HexState,
  type HexStep,
  initialHexState,
  moveCaret,
  typeCharacter,
} from './hex-typing.ts';

const bytes = (...values: number[]) => Uint8Array.from(values);

function pressKeys(keys: readonly string[], from: Partial<HexState>, before: Uint8Array<ArrayBuffer>) {
  let state = { ...initialHexState, ...from };
  let now = before;
  for (const key of keys) {
    const step: HexStep =
      key === 'Backspace' || key === 'Delete' ? deleteBytes(state, now, key) : typeCharacter(state, now, key);
    if (step.patch !== null) now = applyPatch(now, step.patch);
    state = step.state;
  }
  return { state, now };
}

it('overwrites one byte per two digits and appends at the end', () => {
  const { now, state } = pressKeys([...'ff0a7'], {}, bytes(1, 2));
  expect(now).toEqual(bytes(0xff, 0x0a, 0x70));
  expect(state).toMatchObject({ at: 2, half: true });
});

it('supports insert mode and encodes text as UTF-8', () => {
  expect(pressKeys([...'ff'], { inserts: true, at: 1, anchor: 1 }, bytes(1, 2)).now).toEqual(
    bytes(1, 0xff, 2),
  );
  expect(pressKeys(['é'], { column: 'text' }, bytes(1, 2, 3)).now).toEqual(bytes(0xc3, 0xa9, 3));
});

it('deletes the selection or the byte next to the caret', () => {
  expect(pressKeys(['Delete'], { anchor: 1, at: 2 }, bytes(1, 2, 3, 4)).now).toEqual(bytes(1, 4));
  expect(pressKeys(['Backspace', 'Backspace'], { anchor: 1, at: 1 }, bytes(1, 2)).now).toEqual(bytes(2));
});

it('undoes any edit with the inverse patch', () => {
  fc.assert(
    fc.property(
      fc.uint8Array(),
      fc.nat(300),
      fc.constantFrom('f', 'Delete', 'Backspace'),
      (value, at, key) => {
        const before = new Uint8Array(value);
        const state = moveCaret(initialHexState, { at, length: before.length, extend: false });
        const { patch } =
          key === 'f' ? typeCharacter(state, before, key) : deleteBytes(state, before, key as 'Delete');
        if (patch !== null) expect(applyPatch(applyPatch(before, patch), invertPatch(patch))).toEqual(before);
      },
    ),
  );
});

it('wraps around when searching', () => {
  expect(findBytes(bytes(1, 2, 1, 2), bytes(1, 2), 1)).toBe(2);
  expect(findBytes(bytes(1, 2, 1, 2), bytes(1, 2), 3)).toBe(0);
  expect(findBytes(bytes(1, 2), bytes(3), 0)).toBeNull();
});
