/** Compresses and decompresses znode values with the Compression Streams API. */
import type { EncodedBytes } from '../../cluster/api/bytes.ts';
import type { ZnodeValue } from '../../cluster/api/znode.ts';
import { decodeBytes } from '../format/bytes.ts';
import { type Packing, packingOf } from '../format/packing.ts';
import type { OpenedValue } from '../store/opened-value.ts';

type Bytes = Uint8Array<ArrayBuffer>;

/** Values that expand beyond this size are shown in compressed form. */
const unpackedBytesMax = 8 * 1024 * 1024;

const formats = { gzip: 'gzip', zlib: 'deflate' } as const;

export async function openValue(value: ZnodeValue): Promise<OpenedValue> {
  return { value, ...(await unpackData(value.data)) };
}

/** Returns the raw bytes if decompression fails or the output is too large. */
export async function unpackData(data: EncodedBytes): Promise<Pick<OpenedValue, 'packing' | 'bytes'>> {
  const raw = decodeBytes(data);
  const packing = packingOf(raw);
  if (packing === null) return { packing, bytes: raw };
  const unpacked = await through(new DecompressionStream(formats[packing]), raw);
  return unpacked === null ? { packing: null, bytes: raw } : { packing, bytes: unpacked };
}

export async function packBytes(bytes: Bytes, packing: Packing | null): Promise<Bytes> {
  if (packing === null) return bytes;
  return (await through(new CompressionStream(formats[packing]), bytes)) ?? bytes;
}

/** Returns null if the input is corrupt or the output exceeds the limit. */
async function through(stream: CompressionStream | DecompressionStream, bytes: Bytes): Promise<Bytes | null> {
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader();
  const parts: Uint8Array[] = [];
  let length = 0;
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      length += part.value.length;
      if (length > unpackedBytesMax) {
        await reader.cancel();
        return null;
      }
      parts.push(part.value);
    }
  } catch {
    // The magic bytes matched, but the data is not in that format.
    return null;
  }
  return joined(parts, length);
}

function joined(parts: readonly Uint8Array[], length: number): Bytes {
  const whole = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
