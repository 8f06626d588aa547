/** Loads and decodes the value that a znode had after a transaction. */
import { useEffect, useState } from 'react';
import type { EncodedBytes } from '#api/bytes.ts';
import { decompressData } from '#renderer/bridge/compression.ts';
import { type Content, detectContent } from '#renderer/format/value-content.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

const reading = { kind: 'reading' } as const;

/** Stands for the value of a znode that did not exist. */
export const emptyContent = { kind: 'text', text: '', lineEnd: 'lf' } as const;

type PastContent =
  | { readonly kind: 'reading' }
  /** `content` is null if the znode did not exist. */
  | { readonly kind: 'read'; readonly content: Content | null }
  | { readonly kind: 'failed'; readonly failure: Failure };

/** A znode as of `zxid`. If `data` is null, it is fetched from the server. */
export interface PastVersion {
  readonly path: string;
  readonly zxid: string;
  readonly data: EncodedBytes | null;
  /** The znode did not exist at `zxid`, so there is nothing to fetch. */
  readonly isMissing: boolean;
}

/** Loads a znode's value after a given change, unless the history already includes it. */
export function usePastContent(version: PastVersion | null): PastContent {
  const { sendCommand } = useOperations();
  const [state, setState] = useState<PastContent>(reading);
  const key = version === null ? '' : `${version.path} ${version.zxid} ${version.isMissing}`;

  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` identifies the version.
  useEffect(() => {
    let isCurrent = true;
    const settle = (next: PastContent) => isCurrent && setState(next);
    setState(reading);
    if (version === null || version.isMissing) settle({ kind: 'read', content: null });
    else if (version.data !== null) void decodeContent(version.data).then(settle);
    else
      void sendCommand('znode.getAt', { path: version.path, zxid: version.zxid }).then(async (response) => {
        if (!response.ok) return settle({ kind: 'failed', failure: response.error });
        if (response.value === null) return settle({ kind: 'read', content: null });
        settle(await decodeContent(response.value.data));
      });
    return () => {
      isCurrent = false;
    };
  }, [sendCommand, key]);

  return state;
}

async function decodeContent(data: EncodedBytes): Promise<PastContent> {
  return { kind: 'read', content: detectContent((await decompressData(data)).bytes) };
}
