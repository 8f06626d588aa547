/** Reads the paths that some sessions have written from the writes of a traffic report. */
import { WriteCursor } from '#engine/observation/write-records.ts';

export function* writtenPaths(
  writes: Uint8Array,
  sessions: Pick<ReadonlySet<string>, 'has'>,
): Generator<{ readonly session: string; readonly path: string }> {
  for (const write = new WriteCursor(writes); write.next(); ) {
    const { session } = write;
    if (sessions.has(session)) yield { session, path: write.path };
  }
}
