/** Reads a file that the user picked, with the same decoding as the server. */

import { isGzip } from '#base/magic-bytes.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { InputTooLarge, TextFileDecoder } from '#base/text-format.ts';

export async function readTextFile(file: Blob, bytesMax: number): Promise<Result<string, string>> {
  try {
    if (file.size > bytesMax) throw new InputTooLarge(bytesMax);
    const stored = new Uint8Array(await file.arrayBuffer());
    return ok(new TextFileDecoder().decode(isGzip(stored) ? await gunzip(file, bytesMax) : stored, true));
  } catch (failure) {
    return fail(failure instanceof Error ? failure.message : String(failure));
  }
}

async function gunzip(file: Blob, bytesMax: number): Promise<Uint8Array> {
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  const chunks: BlobPart[] = [];
  for (let total = 0; total <= bytesMax; ) {
    const { done, value } = await reader.read();
    if (done) return new Uint8Array(await new Blob(chunks).arrayBuffer());
    chunks.push(value);
    total += value.length;
  }
  await reader.cancel();
  throw new InputTooLarge(bytesMax);
}
