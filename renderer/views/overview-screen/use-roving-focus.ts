/** Makes a group of controls one stop of the Tab key. The arrow keys, Home and End move the focus among them. */
import { type KeyboardEvent, useRef, useState } from 'react';

const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** The group consists of its links and its buttons that open a popup. `first` is its stop until one of them had the focus. */
export function useRovingFocus<Key>(keys: readonly Key[], first?: Key) {
  const ref = useRef<HTMLDivElement>(null);
  const [focused, setFocused] = useState<Key>();
  const tabStop = keys.find((key) => key === (focused ?? first)) ?? keys[0];

  /** Runs in the capture phase, before an arrow key can open a menu. Ignores events from portals. */
  function onKeyDownCapture(event: KeyboardEvent): void {
    const controls = [...(ref.current?.querySelectorAll<HTMLElement>('a, button[aria-haspopup]') ?? [])];
    const index = controls.indexOf(event.target as HTMLElement);
    const step = steps[event.key];
    const next = event.key === 'Home' ? 0 : event.key === 'End' ? controls.length - 1 : null;
    if (index === -1 || (step === undefined && next === null)) return;
    event.preventDefault();
    event.stopPropagation();
    controls[next ?? (index + (step ?? 0) + controls.length) % controls.length]?.focus();
  }

  return {
    group: { ref, onKeyDownCapture },
    item: (key: Key) => ({ tabIndex: key === tabStop ? 0 : -1, onFocus: () => setFocused(key) }),
  };
}
