/** Shortcut notation: `Mod+k`, `g o`, `?`. `Mod` is ⌘ on macOS and Ctrl elsewhere. */

export const onMac = /Mac|iPhone|iPad/.test(navigator.platform);

type KeyPress = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>;

const ignoredKeys = new Set(['Control', 'Meta', 'Alt', 'AltGraph', 'Shift', 'CapsLock', 'Dead', 'Process']);

/** Returns null for a lone modifier or during IME composition. */
export function eventChord({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyPress): string | null {
  if (ignoredKeys.has(key)) return null;
  const mod = onMac ? metaKey : ctrlKey;
  const other = onMac ? ctrlKey : metaKey;
  const hasModifier = mod || other || altKey;
  const isCharacter = key.length === 1;
  return [
    ...(mod ? ['Mod'] : []),
    ...(other ? [onMac ? 'Ctrl' : 'Meta'] : []),
    ...(altKey ? ['Alt'] : []),
    // A plain character already reflects Shift. With another modifier it is lowercased, so Shift is listed.
    ...(shiftKey && (!isCharacter || hasModifier) ? ['Shift'] : []),
    isCharacter && hasModifier ? key.toLowerCase() : key === ' ' ? 'Space' : key,
  ].join('+');
}

/** True for chords that do not produce text and can therefore be used in input fields. */
export function isCommandChord(chord: string): boolean {
  return /^(Mod|Ctrl|Meta|Alt)\+/.test(chord) || /^F\d+$/.test(chord);
}

const caps: Readonly<Record<string, string>> = {
  Mod: onMac ? '⌘' : 'Ctrl',
  Ctrl: onMac ? '⌃' : 'Ctrl',
  Alt: onMac ? '⌥' : 'Alt',
  Shift: onMac ? '⇧' : 'Shift',
  Escape: 'Esc',
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  Enter: '↵',
};

/** The key labels to display for a shortcut. */
export function keyCaps(keys: string): readonly string[] {
  return keys
    .split(' ')
    .flatMap((chord) =>
      chord === '+'
        ? ['+']
        : chord
            .split(/\+(?=.)/)
            .map((key) => caps[key] ?? (key.length === 1 && chord.includes('+') ? key.toUpperCase() : key)),
    );
}
