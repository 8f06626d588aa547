/** Surrounds the tree and the panes. In the past they are read-only, and they are hidden if that moment is unknown. */
import { type ReactNode, useEffect } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPast, selectPath } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { BlockedProvider, useBlocked } from '#renderer/ui/blocked.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { locateInput } from './moment.ts';

export function MomentFrame({ children }: { readonly children: ReactNode }) {
  const t = useTranslate();
  const { replace } = useOperations();
  const past = useSelect(selectPast);
  const path = useSelect(selectPath);
  const blockedReason = useBlocked();
  const { query } = useQuery('history.locate', locateInput(past), { isEnabled: past !== null });
  const found = query.kind === 'answered' ? query.last.value.zxid : null;
  useEffect(() => {
    if (past?.at === null && found !== null)
      replace({ screen: 'znodes', path, past: { ...past, at: found } });
  }, [past, found, path, replace]);
  if (past !== null && query.kind === 'failed')
    return (
      <Message kind="failed" title={t('past.unknown')} detail={<FailureText failure={query.failure} />} />
    );
  if (past?.at === null) return <Message kind="waiting" title={t('past.reading')} />;
  return (
    <BlockedProvider reason={past === null ? blockedReason : t('past.readOnly')}>
      <div
        className={classNames(
          'flex min-h-0 grow',
          past === null ? 'border-t border-line' : 'border-2 border-t-0 border-warn bg-warn-soft',
          past !== null && query.last === null && 'opacity-30 transition-opacity delay-150',
        )}
      >
        {children}
      </div>
    </BlockedProvider>
  );
}
