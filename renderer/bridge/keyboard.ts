/** Dispatches keyboard shortcuts to their handlers. */
import type { Stop } from '../../cluster/base/scope.ts';
import { chordOf, isCommandChord } from '../format/keys.ts';
import { type ChosenKeys, keysOf, type ShortcutName } from '../store/shortcuts.ts';

/** Maximum delay between the two keys of a sequence. */
const sequenceMs = 1_200;

export class Keyboard {
  /** The most recently registered handler wins. */
  readonly #actors = new Map<ShortcutName, readonly (() => void)[]>();
  readonly #chosen: () => ChosenKeys;
  #first = { chord: '', atMs: 0 };

  constructor(chosen: () => ChosenKeys) {
    this.#chosen = chosen;
  }

  on(name: ShortcutName, run: () => void): Stop {
    this.#actors.set(name, [...(this.#actors.get(name) ?? []), run]);
    return () => {
      const left = (this.#actors.get(name) ?? []).filter((actor) => actor !== run);
      if (left.length === 0) this.#actors.delete(name);
      else this.#actors.set(name, left);
    };
  }

  /** Shortcuts that currently have a handler. */
  ready(): readonly ShortcutName[] {
    return [...this.#actors.keys()];
  }

  run(name: ShortcutName): void {
    this.#actors.get(name)?.at(-1)?.();
  }

  listen(): Stop {
    const pressed = (event: KeyboardEvent) => this.#pressed(event);
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }

  #pressed(event: KeyboardEvent): void {
    const chord = event.defaultPrevented || event.isComposing ? null : chordOf(event);
    if (chord === null || !isFree(event.target, chord)) return;
    const continued = event.timeStamp - this.#first.atMs < sequenceMs ? `${this.#first.chord} ${chord}` : '';
    const name = this.#find(continued) ?? this.#find(chord);
    this.#first = { chord: name === null ? chord : '', atMs: event.timeStamp };
    if (name === null) return;
    event.preventDefault();
    this.run(name);
  }

  #find(keys: string): ShortcutName | null {
    if (keys === '') return null;
    return this.ready().find((name) => keysOf(name, this.#chosen()) === keys) ?? null;
  }
}

/** Dialogs and menus handle their own keys. Text inputs allow only Ctrl, ⌘, Alt and function keys. */
function isFree(target: EventTarget | null, chord: string): boolean {
  if (!(target instanceof Element)) return true;
  if (target.closest('[role=menu], [role=dialog], [role=alertdialog], [data-keys=own]') !== null)
    return false;
  return isCommandChord(chord) || target.closest('input, textarea, select, [contenteditable]') === null;
}
