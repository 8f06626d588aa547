/** Decodes and decompresses a znode value. Returns null while decompressing. */
import { useEffect, useMemo, useState } from 'react';
import type { ZnodeValue } from '../../../../cluster/api/znode.ts';
import { openValue } from '../../../bridge/compression.ts';
import { decodeBytes } from '../../../format/bytes.ts';
import { packingOf } from '../../../format/packing.ts';
import type { OpenedValue } from '../../../store/opened-value.ts';

export function useOpenedValue(value: ZnodeValue): OpenedValue | null {
  const { base64, length } = value.data;
  const raw = useMemo(() => decodeBytes({ base64, length }), [base64, length]);
  const isPacked = useMemo(() => packingOf(raw) !== null, [raw]);
  const [unpacked, setUnpacked] = useState<OpenedValue | null>(null);

  useEffect(() => {
    if (!isPacked) return;
    let isWanted = true;
    void openValue(value).then((opened) => {
      if (isWanted) setUnpacked(opened);
    });
    return () => {
      isWanted = false;
    };
  }, [value, isPacked]);

  return useMemo(() => {
    if (!isPacked) return { value, packing: null, bytes: raw };
    return unpacked?.value.data.base64 === base64 ? { ...unpacked, value } : null;
  }, [isPacked, unpacked, value, raw, base64]);
}
