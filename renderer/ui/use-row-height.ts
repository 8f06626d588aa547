/** Scales virtualized row heights with the root font size, which depends on the viewport and preferences. */
import { useSyncExternalStore } from 'react';

/** Cached because `getComputedStyle` forces a style recalculation. */
let remPixels: number | null = null;

function subscribe(listener: () => void): () => void {
  const measure = () => {
    remPixels = null;
    listener();
  };
  addEventListener('resize', measure);
  const attributes = new MutationObserver(measure);
  attributes.observe(document.documentElement, { attributeFilter: ['data-text'] });
  return () => {
    removeEventListener('resize', measure);
    attributes.disconnect();
  };
}

function currentRemPixels(): number {
  remPixels ??= Number.parseFloat(getComputedStyle(document.documentElement).fontSize) || 16;
  return remPixels;
}

/** Converts rem to whole CSS pixels. */
export function useRowHeight(rem: number): number {
  return Math.round(useSyncExternalStore(subscribe, currentRemPixels) * rem);
}
