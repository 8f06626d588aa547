/** Loads the type and TTL of a znode, which Stat does not expose. */
import { useEffect } from 'react';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { useQuery } from '../../shared/commands/use-query.ts';

/** Returns null until loaded. */
export function useZnodeType({ path, stat }: ZnodeValue): ZnodeLifetime | null {
  const { query, refetch } = useQuery('tree.natures', { paths: [path] });
  // A znode recreated at the same path may have a different type.
  // biome-ignore lint/correctness/useExhaustiveDependencies: reload once per czxid.
  useEffect(() => {
    refetch();
  }, [stat.czxid]);
  return query.last?.value[0] ?? null;
}
