/** Keeps the previous response on screen while a query with another input is loading. */

import { useState } from 'react';

export function useLastKnown<Value extends object>(value: Value | undefined): Value | undefined {
  const [known, setKnown] = useState(value);
  if (value !== undefined && value !== known) setKnown(value);
  return value ?? known;
}
