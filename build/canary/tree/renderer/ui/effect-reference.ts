import { useLayoutEffect } from 'react';

export function useScroll(scroll: () => void): void {
  useLayoutEffect(scroll, [scroll]);
}
