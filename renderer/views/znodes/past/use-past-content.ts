/** Loads a znode's value after a given change, unless the history already includes it. */
import { useEffect, useState } from 'react';
import type { EncodedBytes } from '../../../../cluster/api/bytes.ts';
import { unpackData } from '../../../bridge/compression.ts';
import { type Content, contentOf } from '../../../format/value-content.ts';
import type { Failure } from '../../../store/failure.ts';
import { useOperations } from '../../operations-context.tsx';

export type PastContent =
  | { readonly kind: 'reading' }
  /** `content` is null if the znode did not exist. */
  | { readonly kind: 'read'; readonly content: Content | null }
  | { readonly kind: 'failed'; readonly failure: Failure };

/** A znode as of `zxid`. If `data` is null, it is fetched from the server. */
export interface PastMoment {
  readonly path: string;
  readonly zxid: string;
  readonly data: EncodedBytes | null;
  /** The znode did not exist at `zxid`, so there is nothing to fetch. */
  readonly isGone: boolean;
}

const reading = { kind: 'reading' } as const;

export function usePastContent(moment: PastMoment | null): PastContent {
  const { ask } = useOperations();
  const [state, setState] = useState<PastContent>(reading);
  const key = moment === null ? '' : `${moment.path} ${moment.zxid} ${moment.isGone}`;

  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` identifies the version.
  useEffect(() => {
    let isWanted = true;
    const settle = (next: PastContent) => isWanted && setState(next);
    setState(reading);
    if (moment === null || moment.isGone) settle({ kind: 'read', content: null });
    else if (moment.data !== null) void open(moment.data).then(settle);
    else
      void ask('znode.past', { path: moment.path, zxid: moment.zxid }).then(async (answer) => {
        if (!answer.ok) return settle({ kind: 'failed', failure: answer.error });
        if (answer.value === null) return settle({ kind: 'read', content: null });
        settle(await open(answer.value.data));
      });
    return () => {
      isWanted = false;
    };
  }, [ask, key]);

  return state;
}

async function open(data: EncodedBytes): Promise<PastContent> {
  return { kind: 'read', content: contentOf((await unpackData(data)).bytes) };
}
