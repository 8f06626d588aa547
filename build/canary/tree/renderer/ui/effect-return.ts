import { useEffect } from 'react';

export function useScroll(scroll: () => void): void {
  useEffect(() => {
    if (document.hasFocus()) return scroll();
  }, [scroll]);
}
