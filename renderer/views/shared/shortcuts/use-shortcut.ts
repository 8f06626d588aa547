/** Registers a shortcut handler while the component is mounted. */
import { useEffect, useRef } from 'react';
import type { ShortcutName } from '#renderer/store/shortcuts.ts';
import { useOperations } from '../context/operations-context.tsx';

/** `run` may change between renders. Null disables the shortcut. */
export function useShortcut(name: ShortcutName, run: (() => void) | null): void {
  const { onShortcut } = useOperations();
  const latest = useRef(run);
  useEffect(() => {
    latest.current = run;
  });
  const isEnabled = run !== null;
  useEffect(() => {
    if (!isEnabled) return;
    const stop = onShortcut(name, () => latest.current?.());
    return stop;
  }, [name, onShortcut, isEnabled]);
}
