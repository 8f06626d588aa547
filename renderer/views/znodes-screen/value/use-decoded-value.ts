/** Decodes and decompresses a znode value. Returns null while decompressing. */
import { useEffect, useMemo, useState } from 'react';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { detectCompression } from '#base/magic-bytes.ts';
import { decodeZnodeValue } from '#renderer/bridge/compression.ts';
import { decodeBytes } from '#renderer/format/bytes.ts';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';

export function useDecodedValue(value: ZnodeValue): DecodedValue | null {
  const { base64, length } = value.data;
  const raw = useMemo(() => decodeBytes({ base64, length }), [base64, length]);
  const isCompressed = useMemo(() => detectCompression(raw) !== null, [raw]);
  const [decompressed, setDecompressed] = useState<DecodedValue | null>(null);

  useEffect(() => {
    if (!isCompressed) return;
    let isCurrent = true;
    void decodeZnodeValue(value).then((opened) => {
      if (isCurrent) setDecompressed(opened);
    });
    return () => {
      isCurrent = false;
    };
  }, [value, isCompressed]);

  return useMemo(() => {
    if (!isCompressed) return { value, compression: null, bytes: raw };
    return decompressed?.value.data.base64 === base64 ? { ...decompressed, value } : null;
  }, [isCompressed, decompressed, value, raw, base64]);
}
