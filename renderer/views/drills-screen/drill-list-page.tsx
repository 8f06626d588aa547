/** A tab of Drills whose content needs the list of drills and the history. */
import { type ReactNode, useEffect, useRef } from 'react';
import type { DrillSummary } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { DrillsHeader, type DrillsTab } from './drills-header.tsx';

export function DrillListPage(props: {
  readonly tab: DrillsTab;
  readonly children: (drills: readonly DrillSummary[]) => ReactNode;
}) {
  const t = useTranslate();
  const list = useQuery('drill.list', {});
  const history = useQuery('drill.history', { drill: null });
  const drills = list.query.last?.value;
  const missing = [list, history].find(({ query }) => query.last === null);
  const page = useRef<HTMLDivElement>(null);
  // The screens share one scrolling element, which would keep the position of a long lesson.
  useEffect(() => {
    if (props.tab === 'course') page.current?.scrollIntoView();
  }, [props.tab]);
  return (
    <div ref={page} className="flex min-h-full flex-col">
      <DrillsHeader current={props.tab} />
      {missing?.query.kind === 'failed' ? (
        <Message
          kind="failed"
          title={t('drills.noCatalogue')}
          detail={<FailureText failure={missing.query.failure} />}
        >
          <Button onClick={missing.refetch}>{t('drills.retry')}</Button>
        </Message>
      ) : drills === undefined ? (
        <Message kind="waiting" title={t('drills.loading')} />
      ) : (
        props.children(drills)
      )}
    </div>
  );
}
