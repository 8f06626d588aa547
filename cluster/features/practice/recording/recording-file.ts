/**
 * The recording file format: a length-prefixed JSON header, then compressed parts that can be read
 * individually. The error `foreign` means an incompatible version.
 */

import { open, stat } from 'node:fs/promises';
import { z } from 'zod';
import { type RecordedFailure, recordedFailure } from '#api/history/accounts.ts';
import {
  type NoRecordingReason,
  type RecordingOutline,
  type RecordingPart,
  recordingOutline,
  recordingPart,
} from '#api/history/recording.ts';
import { parseJson } from '#base/json.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { withoutSecrets } from '#base/without-secrets.ts';
import { storedText } from '#control/supervisor/write-json.ts';
import { formatOf, migrate } from '#migrations/migrate.ts';
import { recordingHeaderKind, recordingPartKind } from '#migrations/recording.ts';
import { decompress } from './compression.ts';
import type { FinishedRecording } from './recorder.ts';
import { parsePart } from './tape.ts';

const headerSchema = z.object({
  outline: recordingOutline,
  parts: z.array(z.object({ part: z.number(), bytes: z.number().int().nonnegative() })),
  failures: z.array(recordedFailure),
});

/** `format` is that of the file, and so of its parts. */
type Header = z.infer<typeof headerSchema> & { readonly endsAt: number; readonly format: number };

const lengthBytes = 4;
const headerBytesMax = 4 * 1024 * 1024;

export function encodeRecording({ outline, parts, failures = [] }: FinishedRecording): Uint8Array {
  const listed = parts.map(({ part, content }) => ({ part, bytes: content.length }));
  const json = Buffer.from(
    storedText(recordingHeaderKind, withoutSecrets({ outline, parts: listed, failures })),
  );
  const length = Buffer.alloc(lengthBytes);
  length.writeUInt32BE(json.length);
  return Buffer.concat([length, json, ...parts.map(({ content }) => content)]);
}

export async function readOutline(file: string): Promise<Result<RecordingOutline, NoRecordingReason>> {
  const header = await readHeader(file);
  return header.ok ? ok(header.value.outline) : header;
}

export async function readFailures(
  file: string,
): Promise<Result<readonly RecordedFailure[], NoRecordingReason>> {
  const header = await readHeader(file);
  return header.ok ? ok(header.value.failures) : header;
}

export async function readPart(
  file: string,
  number: number,
): Promise<Result<RecordingPart, NoRecordingReason>> {
  const header = await readHeader(file);
  if (!header.ok) return header;
  const { parts, endsAt, format } = header.value;
  const index = parts.findIndex(({ part }) => part === number);
  const entry = parts[index];
  if (entry === undefined) return fail('missing');
  const before = parts.slice(0, index).reduce((sum, { bytes }) => sum + bytes, 0);
  const compressed = await readBytes(file, { offset: endsAt + before, length: entry.bytes });
  const text = compressed === null ? null : await decompress(compressed);
  if (text === null) return fail('damaged');
  const migrated = migrate(recordingPartKind, parsePart(text), format);
  const part = migrated.ok ? recordingPart.safeParse(migrated.value) : null;
  return part?.success ? ok(part.data) : fail('foreign');
}

async function readHeader(file: string): Promise<Result<Header, NoRecordingReason>> {
  const length = await readBytes(file, { offset: 0, length: lengthBytes });
  if (length === null) return fail((await exists(file)) ? 'damaged' : 'missing');
  const jsonBytes = length.readUInt32BE();
  const json =
    jsonBytes > headerBytesMax ? null : await readBytes(file, { offset: lengthBytes, length: jsonBytes });
  const parsed = json === null ? undefined : parseJson(String(json));
  if (parsed === undefined) return fail('damaged');
  const format = formatOf(recordingHeaderKind, parsed);
  const migrated = migrate(recordingHeaderKind, parsed);
  const header = migrated.ok ? headerSchema.safeParse(migrated.value) : null;
  return header?.success ? ok({ ...header.data, endsAt: lengthBytes + jsonBytes, format }) : fail('foreign');
}

/** Returns null on a short read or an I/O error. */
async function readBytes(
  file: string,
  { offset, length }: { readonly offset: number; readonly length: number },
): Promise<Buffer | null> {
  try {
    const handle = await open(file);
    try {
      const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, offset);
      return bytesRead === length ? buffer : null;
    } finally {
      await handle.close();
    }
  } catch {
    return null;
  }
}

function exists(file: string): Promise<boolean> {
  return stat(file).then(
    () => true,
    () => false,
  );
}
