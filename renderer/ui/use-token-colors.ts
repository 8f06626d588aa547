/** Resolves theme colours for canvas drawing and updates them when the theme changes. */
import { useMemo, useSyncExternalStore } from 'react';

function subscribe(listener: () => void): () => void {
  const observer = new MutationObserver(listener);
  observer.observe(document.documentElement, { attributes: true });
  return () => observer.disconnect();
}

function themeKey(): string {
  return JSON.stringify({ ...document.documentElement.dataset });
}

/** Reads a custom property such as `--accent`. */
export type TokenColor = (token: string) => string;

export function useTokenColors(): TokenColor {
  const theme = useSyncExternalStore(subscribe, themeKey);
  // biome-ignore lint/correctness/useExhaustiveDependencies: computed styles depend on the theme.
  return useMemo(() => {
    const style = getComputedStyle(document.documentElement);
    return (token) => style.getPropertyValue(token).trim();
  }, [theme]);
}
