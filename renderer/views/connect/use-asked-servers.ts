/** Servers that can receive four-letter words: local members or the servers of a remote ensemble. */
import type { ServerLook } from '../../../cluster/api/connections.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectMembers } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';

const none: readonly ServerLook[] = [];

export interface AskedServers {
  readonly ids: readonly number[];
  readonly nameOf: (id: number) => string;
}

export function useAskedServers(): AskedServers {
  const t = useTranslate();
  const members = useSelect(selectMembers);
  const servers = useSelect((state) => state.foreign?.servers ?? none);
  return {
    ids: [...members.map(({ id }) => id), ...servers.map(({ number }) => number)],
    nameOf: (id) => servers.find(({ number }) => number === id)?.address ?? t('common.member', { id }),
  };
}
