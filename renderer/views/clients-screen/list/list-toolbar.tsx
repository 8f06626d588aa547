/** The search field above a list of clients, with the origin and the age of its sessions. */

import { RefreshCw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import type { SessionsSnapshot } from './use-sessions.ts';

export function ListToolbar(props: {
  readonly snapshot: SessionsSnapshot;
  /** The number of sessions in the list. */
  readonly total: number;
  readonly searchLabel: string;
  readonly text: string;
  readonly onText: (text: string) => void;
  readonly onRefresh: () => void;
  readonly children?: ReactNode;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const live = useSelect(selectIsLive);
  // The leader of a remote ensemble may be a server that the connection omits.
  const hasRemoteQuorum = useSelect(
    ({ remote }) => remote?.findings.every(({ impact }) => impact !== 'service') === true,
  );
  const { atMs, source } = props.snapshot;
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-x-4 gap-y-1.5 border-b border-line px-3 py-2">
      <TextInput
        type="search"
        aria-label={props.searchLabel}
        placeholder={props.searchLabel}
        value={props.text}
        onChange={({ target }) => props.onText(target.value)}
        className="w-72"
      />
      {props.children}
      {source !== null && (
        <p className={live ? 'text-xs text-ink-3' : 'text-xs text-warn'}>
          {t('sessions.total', { count: props.total })}
          {' · '}
          {t(source.leads ? 'sessions.fromLeader' : 'sessions.fromMember', { member: source.member })}
          {' · '}
          {ageOf(atMs)}
          {!source.leads && !hasRemoteQuorum && (
            <strong className="ml-2 font-medium text-warn">{t('sessions.noLeader')}</strong>
          )}
        </p>
      )}
      <span className="ml-auto">
        <IconButton label={t('sessions.refresh')} onClick={props.onRefresh}>
          <RefreshCw size="0.875rem" aria-hidden />
        </IconButton>
      </span>
    </div>
  );
}
