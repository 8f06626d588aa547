/** The watches of a client that have fired. Those with missed changes come first. */
import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { FiredWatchText } from '../../shared/client-display/fired-watch-text.tsx';
import { watchKindLabels } from '../../shared/client-display/watch-kinds.ts';
import { ZnodeLink } from '../../shared/client-display/znode-link.tsx';
import { useLastKnown } from '../../shared/commands/use-last-known.ts';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { Section } from './section.tsx';

const shownMax = { first: 2, all: 200 };

export function FiredWatches({ client }: { readonly client: string }) {
  const t = useTranslate();
  const [count, setCount] = useState(shownMax.first);
  const { query } = usePolledQuery('watch.fired', { client, path: null, count }, { everyMs: 2_000 });
  const list = useLastKnown(query.last?.value);
  if (list === undefined || list.total === 0) return null;
  const more = list.total - list.watches.length;
  return (
    <Section title={t('clients.firedWatches', { count: list.total })}>
      <ul className="flex flex-col gap-1.5 text-xs">
        {list.watches.map((watch) => (
          <li key={`${watch.session} ${watch.kind} ${watch.path}`}>
            <p className="flex items-baseline justify-between gap-3">
              <ZnodeLink path={watch.path} />
              <span className="shrink-0 text-ink-3">{t(watchKindLabels[watch.kind])}</span>
            </p>
            <FiredWatchText watch={watch} />
          </li>
        ))}
      </ul>
      {more > 0 && (
        <Button tone="quiet" disabled={count === shownMax.all} onClick={() => setCount(shownMax.all)}>
          {t('sessions.more', { count: more })}
        </Button>
      )}
    </Section>
  );
}
