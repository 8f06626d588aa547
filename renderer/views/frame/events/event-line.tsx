/** One event. Its timestamp links to the replay, and its text to the related screen. */

import { CircleAlert, Info, TriangleAlert } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useEventSummary } from '../../shared/text/use-engine-text.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { formatEventDetails } from './event-details.ts';
import { eventRoute } from './event-route.ts';

const levels = {
  info: { icon: Info, color: 'text-ink-3', label: 'level.info' },
  warn: { icon: TriangleAlert, color: 'text-warn', label: 'level.warn' },
  error: { icon: CircleAlert, color: 'text-bad', label: 'level.error' },
} as const;

/** `aside`, such as a repeat count, is rendered before the details. */
export function EventLine(props: { readonly event: EnsembleEvent; readonly aside?: ReactNode }) {
  const summarize = useEventSummary();
  const t = useTranslate();
  const localize = useLocalize();
  const { event, aside } = props;
  const hasReplay = useCan('members');
  const formats = useFormats();
  const { icon: Icon, color, label } = levels[event.level];
  const details = formatEventDetails({ t, formats }, event);
  return (
    <div className="flex h-6 min-w-0 items-center gap-2.5 whitespace-nowrap">
      {hasReplay ? (
        <a
          href={routeHash({ screen: 'overview', member: null, at: event.reportedAtMs ?? event.atMs })}
          title={t('replay.see', { time: formats.time(event.atMs) })}
          className="rounded-sm font-mono text-xs text-ink-3 underline-offset-2 hover:text-ink hover:underline"
        >
          <time>{formats.clock(event.atMs)}</time>
        </a>
      ) : (
        <time className="font-mono text-xs text-ink-3">{formats.clock(event.atMs)}</time>
      )}
      <Icon size="0.875rem" className={`shrink-0 ${color}`} role="img" aria-label={t(label)} />
      <a
        href={routeHash(eventRoute(event))}
        className="max-w-3/4 shrink-0 truncate rounded-sm underline-offset-2 hover:underline"
      >
        {summarize(event)}
      </a>
      {aside}
      <span
        className="min-w-0 truncate text-xs text-ink-3"
        title={details.map(({ text }) => localize(text)).join(' · ')}
      >
        {details.map(({ text, isServerText }, index) => (
          <Fragment key={String(text)}>
            {index > 0 && ' · '}
            {isServerText ? <ServerText text={text} /> : localize(text)}
          </Fragment>
        ))}
      </span>
    </div>
  );
}
