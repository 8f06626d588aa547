/** The events of a failure in their order, and one line for each of the worst affected clients. */

import { CircleCheck, History, Hourglass, RotateCw, TriangleAlert } from 'lucide-react';
import type { Lanes, TimeRange } from '#api/history/timeline.ts';
import { markKindOf } from '#api/timeline/describe-timeline.ts';
import { markStyles } from '#api/timeline/lane-style.ts';
import { clientOutcomes, storyEvents } from '#api/timeline/story.ts';
import { durationText } from '#base/duration-text.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { LaneIcon } from '#renderer/ui/timeline/timeline-chart.tsx';
import { ClientLink } from '../client-display/client-link.tsx';
import { TimeLink } from '../moments/moment-links.tsx';

const verdictStyles = {
  kept: { icon: CircleCheck, color: 'text-ok' },
  regained: { icon: RotateCw, color: 'text-warn' },
  waiting: { icon: Hourglass, color: 'text-bad' },
  lost: { icon: TriangleAlert, color: 'text-bad' },
} as const;

/** After a longer delay, the timeline visibly shows the writes as still stopped at the event. */
const noticeableMs = 1_000;

export function Story(props: { readonly lanes: Lanes; readonly period: TimeRange }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { lanes, period } = props;
  const events = storyEvents(lanes, period);
  const offsetOf = (atMs: number) =>
    atMs - period.fromMs < 1 ? '0' : `+${localize(durationText(atMs - period.fromMs))}`;
  return (
    <>
      <ol
        aria-label={t('account.events')}
        className="grid grid-cols-[auto_auto_minmax(0,1fr)] gap-x-1.5 text-xs leading-4 empty:hidden"
      >
        {events.map((event, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: several events can have the same time and text.
          <li key={index} className="contents">
            <span className="text-right whitespace-nowrap text-ink-3">{offsetOf(event.atMs)}</span>
            <LaneIcon {...markStyles[markKindOf(event)]} />
            <span>
              {localize(event.text)}{' '}
              {event.resumedAfterMs !== null && (
                <b className="font-semibold">
                  {event.resumedAfterMs < noticeableMs
                    ? t('account.resumed')
                    : t('account.resumedLater', { duration: localize(durationText(event.resumedAfterMs)) })}
                </b>
              )}{' '}
              <TimeLink atMs={event.atMs}>
                <History size="0.75rem" className="inline" aria-hidden />
              </TimeLink>
            </span>
          </li>
        ))}
      </ol>
      <ul
        aria-label={t('account.affected')}
        className="border-t border-line pt-1 text-xs leading-4 empty:hidden"
      >
        {clientOutcomes(lanes, period).map(({ session, name, text, verdict }) => {
          const { icon: Icon, color } = verdictStyles[verdict];
          return (
            <li
              key={session ?? String(name)}
              className={classNames('flex gap-1.5', color === 'text-bad' && color)}
            >
              <Icon size="0.75rem" className={classNames('mt-0.5 shrink-0', color)} aria-hidden />
              <span>
                <b className="font-semibold">
                  {session === null ? localize(name) : <ClientLink client={{ session, name }} />}
                </b>
                {t('common.colon')}
                {localize(text)}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}
