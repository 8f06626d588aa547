/** Loads and decodes the value that a znode had at a moment. */
import { useEffect, useState } from 'react';
import type { EncodedBytes } from '#api/bytes.ts';
import type { ZnodeAcl } from '#api/tree/znode.ts';
import { decompressData } from '#renderer/bridge/compression.ts';
import { type Content, detectContent } from '#renderer/format/value-content.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { ofRun } from '#renderer/store/past-route.ts';
import { selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

/** Stands for the value of a znode that did not exist. */
export const emptyContent = { kind: 'text', text: '', lineEnd: 'lf' } as const;

type PastContent =
  | { readonly kind: 'reading' }
  /** `znode` is null if it did not exist. */
  | {
      readonly kind: 'read';
      readonly znode: { readonly content: Content; readonly acl: readonly ZnodeAcl[] } | null;
    }
  | { readonly kind: 'failed'; readonly failure: Failure };

/** A null moment is the present. */
export function usePastContent(path: string, at: string | null): PastContent {
  const { sendCommand } = useOperations();
  const run = useSelect((state) => ofRun(selectPast(state)).run);
  const [state, setState] = useState<PastContent>({ kind: 'reading' });
  useEffect(() => {
    let isCurrent = true;
    setState({ kind: 'reading' });
    void sendCommand('history.znode', { ...(run && { run }), path, at }).then(async (read) => {
      const znode =
        read.ok && read.value ? { content: await decodeContent(read.value.data), acl: read.value.acl } : null;
      if (isCurrent) setState(read.ok ? { kind: 'read', znode } : { kind: 'failed', failure: read.error });
    });
    return () => {
      isCurrent = false;
    };
  }, [sendCommand, run, path, at]);
  return state;
}

export async function decodeContent(data: EncodedBytes): Promise<Content> {
  return detectContent((await decompressData(data)).bytes);
}
