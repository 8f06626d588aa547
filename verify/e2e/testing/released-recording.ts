/** Reads the recording of a released version as it is stored, without any migration. */
import { readFileSync } from 'node:fs';
import { inflateSync } from 'node:zlib';
import type { RecordingPart } from '#api/history/recording.ts';
import { applyJsonDiff, type JsonDiff } from '#base/json-diff.ts';

type StoredPart = Pick<RecordingPart, 'part' | 'changes'> & { readonly first: unknown };

const parse = (bytes: Buffer) =>
  JSON.parse(String(bytes), (name, value) => (name === 'i18n' ? undefined : value));

export function readRecording(file: string): {
  outline: Record<string, unknown>;
  parts: readonly StoredPart[];
} {
  const content = readFileSync(file);
  let offset = 4 + content.readUInt32BE();
  const header = parse(content.subarray(4, offset));
  const parts = header.parts.map(({ bytes }: { readonly bytes: number }) => {
    offset += bytes;
    return parse(inflateSync(content.subarray(offset - bytes, offset)));
  });
  return { outline: header.outline, parts };
}

/** Replaces each change with the state that it leads to. */
export function withStates({ changes, ...part }: StoredPart): Record<string, unknown> {
  let state = part.first;
  const states = changes.map(({ atMs, change }) => {
    state = applyJsonDiff(state, change as JsonDiff);
    return { atMs, state };
  });
  return { ...part, states };
}
