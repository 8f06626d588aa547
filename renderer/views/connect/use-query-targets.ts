/** Servers that can receive four-letter words: local members or the servers of a remote ensemble. */
import type { RemoteServerStatus } from '../../../cluster/api/remote-status.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectMembers } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';

const noServers: readonly RemoteServerStatus[] = [];

export interface QueryTargets {
  readonly ids: readonly number[];
  readonly nameOf: (id: number) => string;
}

export function useQueryTargets(): QueryTargets {
  const t = useTranslate();
  const members = useSelect(selectMembers);
  const servers = useSelect((state) => state.remote?.servers ?? noServers);
  return {
    ids: [...members.map(({ id }) => id), ...servers.map(({ number }) => number)],
    nameOf: (id) => servers.find(({ number }) => number === id)?.address ?? t('common.member', { id }),
  };
}
