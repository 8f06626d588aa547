/** The most recent log entries of a session. */
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { emptyLogCriteria, toLogFilter } from '#renderer/store/log-criteria.ts';
import { routeHash } from '#renderer/store/route.ts';
import { ResultText } from '../../logs-screen/raft-log/entry-result.tsx';
import { operationLabels } from '../../logs-screen/raft-log/operation-labels.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useFormats } from '../../shared/text/use-formats.ts';

const entriesMax = 12;

export function RecentEntries({ session }: { readonly session: string }) {
  const t = useTranslate();
  const { clock } = useFormats();
  const query = { ...emptyLogCriteria, session };
  const { query: reading } = useQuery(
    'log.search',
    {
      member: null,
      filter: toLogFilter(query),
      from: null,
      direction: 'older',
      data: false,
      count: entriesMax,
    },
    { everyMs: 5_000 },
  );
  const entries = reading.last?.value.entries ?? [];
  return (
    <section>
      <h4 className="mb-1 flex justify-between text-xs font-medium text-ink-3">
        {t('sessions.recent')}
        <a
          href={routeHash({ screen: 'log', index: null, member: null, question: query })}
          aria-label={t('sessions.allEntries', { id: hexId(session) })}
          className="underline underline-offset-2"
        >
          {t('sessions.inLog')}
        </a>
      </h4>
      <ul className="text-xs">
        {entries.map((entry) => (
          <li key={entry.index} className="flex h-6 items-center gap-2">
            <span className="font-mono text-ink-3">{entry.timeMs === null ? '' : clock(entry.timeMs)}</span>
            <a
              href={routeHash({ screen: 'log', index: entry.index, member: null })}
              className="min-w-0 truncate underline-offset-2 hover:underline"
            >
              {t(operationLabels[entry.operation])}{' '}
              <span className="font-mono text-ink-2">{escapeControls(entry.path ?? '')}</span>
            </a>
            <span className="ml-auto shrink-0">
              <ResultText entry={entry} />
            </span>
          </li>
        ))}
      </ul>
      {entries.length === 0 && reading.kind === 'answered' && (
        <p className="text-xs text-ink-3">{t('sessions.nothingRecent')}</p>
      )}
    </section>
  );
}
