/** Chooses which recording part to load next for playback. */
import type { RecordingOutline } from '../../../cluster/api/recording.ts';
import type { PlayedPart } from './played-part.ts';

/** Length of history needed by the workload charts. */
const behindMs = 120_000;
/** Parts are short under heavy load, so their number is limited too. */
const behindMax = 5;

type Span = RecordingOutline['parts'][number];

/** A time in a gap maps to the following part. Returns null outside the recording. */
export function partAt(parts: readonly Span[], atMs: number): Span | null {
  const first = parts[0];
  if (first === undefined || atMs < first.fromMs) return null;
  return parts.find(({ toMs }) => toMs >= atMs) ?? null;
}

/** Priority: current, next, then earlier parts. Returns null if all are loaded. */
export function wantedPart(
  parts: readonly Span[],
  { loaded, atMs }: { readonly loaded: ReadonlyMap<number, PlayedPart>; readonly atMs: number },
): number | null {
  const shown = partAt(parts, atMs);
  if (shown === null) return null;
  const next = parts.filter(({ part }) => part === shown.part + 1);
  const before = parts.filter(({ part, toMs }) => part < shown.part && toMs > atMs - behindMs);
  const byNeed = [shown, ...next, ...before.slice(-behindMax).reverse()];
  const lacks = ({ part, toMs }: Span) => {
    const known = loaded.get(part);
    // The newest part is still growing, so the loaded copy may be incomplete.
    return known === undefined || (known.toMs < toMs && known.toMs < atMs + 1_000);
  };
  return byNeed.find(lacks)?.part ?? null;
}
