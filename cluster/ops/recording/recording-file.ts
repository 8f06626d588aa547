/**
 * The recording file format: a length-prefixed JSON header, then compressed parts that can be read
 * individually. The error `foreign` means an incompatible version.
 */
import { open, stat } from 'node:fs/promises';
import { z } from 'zod';
import {
  type RecordingOutline,
  type RecordingPart,
  recordingOutline,
  recordingPart,
  type WhyUnrecorded,
} from '../../api/recording.ts';
import { attachMessageKeys, restoreMessages } from '../../base/i18n/envelope.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { unpack } from './packing.ts';
import type { FinishedRecording } from './recorder.ts';
import { parsePart } from './tape.ts';

const head = z.object({
  format: z.literal(1),
  outline: recordingOutline,
  parts: z.array(z.object({ part: z.number(), bytes: z.number().int().nonnegative() })),
});

const lengthBytes = 4;
const headBytesMax = 4 * 1024 * 1024;

export function recordingBytes({ outline, parts }: FinishedRecording): Uint8Array {
  const listed = parts.map(({ part, content }) => ({ part, bytes: content.length }));
  const line = Buffer.from(JSON.stringify(attachMessageKeys({ format: 1, outline, parts: listed })));
  const length = Buffer.alloc(lengthBytes);
  length.writeUInt32BE(line.length);
  return Buffer.concat([length, line, ...parts.map(({ content }) => content)]);
}

export async function readOutline(file: string): Promise<Result<RecordingOutline, WhyUnrecorded>> {
  const known = await readHead(file);
  return known.ok ? ok(known.value.outline) : known;
}

export async function readPart(file: string, number: number): Promise<Result<RecordingPart, WhyUnrecorded>> {
  const known = await readHead(file);
  if (!known.ok) return known;
  const { parts, endsAt } = known.value;
  const at = parts.findIndex(({ part }) => part === number);
  const found = parts[at];
  if (found === undefined) return fail('missing');
  const before = parts.slice(0, at).reduce((sum, { bytes }) => sum + bytes, 0);
  const packed = await bytesOf(file, { at: endsAt + before, length: found.bytes });
  const text = packed === null ? null : await unpack(packed);
  if (text === null) return fail('damaged');
  const part = recordingPart.safeParse(parsePart(text));
  return part.success ? ok(part.data) : fail('foreign');
}

async function readHead(
  file: string,
): Promise<Result<z.infer<typeof head> & { readonly endsAt: number }, WhyUnrecorded>> {
  const length = await bytesOf(file, { at: 0, length: lengthBytes });
  if (length === null) return fail((await isThere(file)) ? 'damaged' : 'missing');
  const lineBytes = length.readUInt32BE();
  const line = lineBytes > headBytesMax ? null : await bytesOf(file, { at: lengthBytes, length: lineBytes });
  const parsed = line === null ? undefined : parseJson(String(line));
  if (parsed === undefined) return fail('damaged');
  const known = head.safeParse(parsed);
  return known.success ? ok({ ...known.data, endsAt: lengthBytes + lineBytes }) : fail('foreign');
}

/** Returns null on a short read or an I/O error. */
async function bytesOf(
  file: string,
  { at, length }: { readonly at: number; readonly length: number },
): Promise<Buffer | null> {
  try {
    const handle = await open(file);
    try {
      const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, at);
      return bytesRead === length ? buffer : null;
    } finally {
      await handle.close();
    }
  } catch {
    return null;
  }
}

function isThere(file: string): Promise<boolean> {
  return stat(file).then(
    () => true,
    () => false,
  );
}

function parseJson(text: string): unknown {
  try {
    return restoreMessages(JSON.parse(text));
  } catch {
    return undefined;
  }
}
