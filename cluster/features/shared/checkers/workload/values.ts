/** The values that a workload stores: readable JSON that includes the write's unique serial. */

export function encodeWorkloadValue(
  serial: string,
  fields: Readonly<Record<string, string | number>>,
): string {
  return JSON.stringify({ serial, ...fields });
}

/** Returns null if the value was not written by a workload. */
export function readSerial(value: string): string | null {
  const serial = readField(value, 'serial');
  return typeof serial === 'string' ? serial : null;
}

/** Returns 0 if the field is missing or not a number. */
export function readNumberField(value: string, name: string): number {
  const found = readField(value, name);
  return typeof found === 'number' ? found : 0;
}

function readField(value: string, name: string): unknown {
  try {
    const parsed: unknown = JSON.parse(value);
    return typeof parsed === 'object' && parsed !== null ? (parsed as Record<string, unknown>)[name] : null;
  } catch {
    // Other clients may have stored data that is not JSON.
    return null;
  }
}
