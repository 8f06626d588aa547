/** Loads the outline of a recording and the parts near the playback position. */
import { useEffect, useMemo, useRef, useState } from 'react';
import type { NoRecordingReason, RecordingOutline } from '#api/history/recording.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { type DecodedPart, decodePart } from '#renderer/store/recording/decoded-part.ts';
import { nextPartToLoad } from '#renderer/store/recording/part-loading.ts';
import { useQuery } from '../commands/use-query.ts';
import { useOperations } from '../context/operations-context.tsx';

/** Cache limit. Each part takes several megabytes. */
const partsMax = 10;
/** A running ensemble's recording keeps growing, so its outline is polled during replay. */
const outlinePollMs = 2_000;

export type RecordingProblem =
  | { readonly kind: 'unrecorded'; readonly why: NoRecordingReason }
  | { readonly kind: 'failed'; readonly failure: Failure };

export interface Recording {
  /** Null while loading or if there is no recording. */
  readonly outline: RecordingOutline | null;
  /** Loaded parts in chronological order. */
  readonly parts: readonly DecodedPart[];
  readonly problem: RecordingProblem | null;
}

/** A null `run` selects the running ensemble. No parts are loaded while `atMs` is null. */
export function useRecording(run: string | null, atMs: number | null): Recording {
  const { sendCommand } = useOperations();
  const everyMs = run === null && atMs !== null ? outlinePollMs : null;
  const { query } = useQuery('recording.show', { run }, { everyMs });
  const [loaded, setLoaded] = useState<ReadonlyMap<number, DecodedPart>>(new Map());
  const [problem, setProblem] = useState<RecordingProblem | null>(null);
  const isLoading = useRef(false);
  const recording = query.last?.value ?? null;
  const outline = recording?.kind === 'recorded' ? recording.outline : null;
  const neededPart =
    outline === null || atMs === null ? null : nextPartToLoad(outline.parts, { loaded, atMs });

  // biome-ignore lint/correctness/useExhaustiveDependencies: recheck after each loaded part or new outline.
  useEffect(() => {
    if (neededPart === null || isLoading.current) return;
    isLoading.current = true;
    void sendCommand('recording.read', { run, part: neededPart }).then((response) => {
      isLoading.current = false;
      if (!response.ok) return setProblem({ kind: 'failed', failure: response.error });
      const { value } = response;
      if (value.kind === 'none') return setProblem({ kind: 'unrecorded', why: value.why });
      setProblem(null);
      setLoaded((before) => withPart(before, decodePart(value.part)));
    });
  }, [sendCommand, run, neededPart, loaded, outline]);

  const parts = useMemo(() => [...loaded.values()].sort((a, b) => a.part - b.part), [loaded]);
  if (recording?.kind === 'none')
    return { outline, parts, problem: { kind: 'unrecorded', why: recording.why } };
  if (query.kind === 'failed' && recording === null)
    return { outline, parts, problem: { kind: 'failed', failure: query.failure } };
  return { outline, parts, problem };
}

/** Adds a part and evicts the least recently loaded ones. */
function withPart(
  parts: ReadonlyMap<number, DecodedPart>,
  part: DecodedPart,
): ReadonlyMap<number, DecodedPart> {
  const next = new Map(parts);
  next.delete(part.part);
  next.set(part.part, part);
  for (const oldest of next.keys()) {
    if (next.size <= partsMax) break;
    next.delete(oldest);
  }
  return next;
}
