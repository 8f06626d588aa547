/** The sessions of a local ensemble that have recently expired or were closed. */
import { useState } from 'react';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';

const pageSize = 30;

export function EndedSessions({ selected }: { readonly selected: string | null }) {
  const t = useTranslate();
  const localize = useLocalize();
  const [count, setCount] = useState(pageSize);
  const ended = useQuery('session.ended', { count }, { everyMs: 2_000 }).query.last?.value;
  if (ended === undefined || ended.total === 0) return null;
  const title = t('sessions.recentlyEnded', { total: ended.total });
  return (
    <ScrollRegion
      label={title}
      className="max-h-2/5 shrink-0 overflow-y-auto border-t border-line py-2 text-xs"
    >
      <h3 className="px-3 text-sm font-semibold">{title}</h3>
      <ul>
        {ended.sessions.map(({ session, name, end, text }) => (
          <li
            key={session}
            className={classNames(
              'grid grid-cols-[9.5rem_minmax(0,1fr)_minmax(0,3fr)] gap-3 px-3 py-1 wrap-anywhere',
              session === selected && 'bg-accent-soft',
            )}
          >
            <span className="font-mono">{hexId(session)}</span>
            <span>{localize(name)}</span>
            <span className={end.kind === 'closed' ? 'text-ink-2' : 'text-bad'}>{localize(text)}</span>
          </li>
        ))}
      </ul>
      {ended.total > count && (
        <Button tone="quiet" onClick={() => setCount(4 * count)}>
          {t('sessions.moreEnded')}
        </Button>
      )}
    </ScrollRegion>
  );
}
