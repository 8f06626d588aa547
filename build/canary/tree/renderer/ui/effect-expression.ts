import { useEffect } from 'react';

export function useScroll(scroll: () => void): void {
  useEffect(() => scroll());
}
