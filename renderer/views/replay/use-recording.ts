/** Loads the outline of a recording and the parts near the playback position. */
import { useEffect, useMemo, useRef, useState } from 'react';
import type { RecordingOutline, WhyUnrecorded } from '../../../cluster/api/recording.ts';
import type { Failure } from '../../store/failure.ts';
import { type PlayedPart, playPart } from '../../store/recording/played-part.ts';
import { wantedPart } from '../../store/recording/wanted-part.ts';
import { useOperations } from '../operations-context.tsx';
import { useReading } from '../use-reading.ts';

/** Cache limit. Each part takes several megabytes. */
const partsMax = 10;
/** A running ensemble's recording keeps growing, so its outline is polled during replay. */
const outlineEveryMs = 2_000;

export type RecordingTrouble =
  | { readonly kind: 'unrecorded'; readonly why: WhyUnrecorded }
  | { readonly kind: 'failed'; readonly failure: Failure };

export interface Recording {
  /** Null while loading or if there is no recording. */
  readonly outline: RecordingOutline | null;
  /** Loaded parts in chronological order. */
  readonly parts: readonly PlayedPart[];
  readonly trouble: RecordingTrouble | null;
}

/** A null `run` selects the running ensemble. No parts are loaded while `atMs` is null. */
export function useRecording(run: string | null, atMs: number | null): Recording {
  const { ask } = useOperations();
  const everyMs = run === null && atMs !== null ? outlineEveryMs : null;
  const { reading } = useReading('recording.show', { run }, { everyMs });
  const [loaded, setLoaded] = useState<ReadonlyMap<number, PlayedPart>>(new Map());
  const [trouble, setTrouble] = useState<RecordingTrouble | null>(null);
  const underWay = useRef(false);
  const known = reading.last?.value ?? null;
  const outline = known?.kind === 'recorded' ? known.outline : null;
  const wanted = outline === null || atMs === null ? null : wantedPart(outline.parts, { loaded, atMs });

  // biome-ignore lint/correctness/useExhaustiveDependencies: recheck after each loaded part or new outline.
  useEffect(() => {
    if (wanted === null || underWay.current) return;
    underWay.current = true;
    void ask('recording.read', { run, part: wanted }).then((answer) => {
      underWay.current = false;
      if (!answer.ok) return setTrouble({ kind: 'failed', failure: answer.error });
      const { value } = answer;
      if (value.kind === 'none') return setTrouble({ kind: 'unrecorded', why: value.why });
      setTrouble(null);
      setLoaded((before) => withPart(before, playPart(value.part)));
    });
  }, [ask, run, wanted, loaded, outline]);

  const parts = useMemo(() => [...loaded.values()].sort((one, other) => one.part - other.part), [loaded]);
  if (known?.kind === 'none') return { outline, parts, trouble: { kind: 'unrecorded', why: known.why } };
  if (reading.kind === 'failed' && known === null)
    return { outline, parts, trouble: { kind: 'failed', failure: reading.failure } };
  return { outline, parts, trouble };
}

/** Adds a part and evicts the least recently loaded ones. */
function withPart(parts: ReadonlyMap<number, PlayedPart>, part: PlayedPart): ReadonlyMap<number, PlayedPart> {
  const next = new Map(parts);
  next.delete(part.part);
  next.set(part.part, part);
  for (const oldest of next.keys()) {
    if (next.size <= partsMax) break;
    next.delete(oldest);
  }
  return next;
}
