/** Separates the binary output of a script from any text that a login script prints before it. */
const marker = 'muster-output-follows';

export const withMarker = (script: string): string => `printf ${marker}; ${script}`;

/** `onOutput` is called for the marker and for each later chunk. */
export async function* afterMarker(
  chunks: AsyncIterable<Buffer>,
  onOutput?: () => void,
): AsyncIterable<Buffer> {
  let skipped = Buffer.alloc(0);
  let start = -1;
  for await (const chunk of chunks) {
    if (start >= 0) {
      onOutput?.();
      yield chunk;
      continue;
    }
    skipped = Buffer.concat([skipped.subarray(-marker.length), chunk]);
    start = skipped.indexOf(marker);
    if (start >= 0) onOutput?.();
    if (start >= 0 && start + marker.length < skipped.length) yield skipped.subarray(start + marker.length);
  }
}
