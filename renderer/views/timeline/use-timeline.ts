/** Filters and groups timeline events. The text filter matches the localized text. */
import { useMemo } from 'react';
import type { TimelineEvent } from '../../../cluster/api/timeline.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { Translate } from '../../i18n/translate.ts';
import { useSelect } from '../../store/store-context.tsx';
import { passes } from '../../store/timeline-filter.ts';
import { type TimelineRow, timelineRows } from '../../store/timeline-rows.ts';
import { useFormats } from '../use-formats.ts';
import { eventParticulars } from './event-particulars.ts';
import { eventSentence } from './event-words.ts';

export function useTimelineRows(): { readonly rows: readonly TimelineRow[]; readonly shown: number } {
  const t = useTranslate();
  const formats = useFormats();
  const { events, filter } = useSelect((state) => state.timeline);
  const sentenceOf = useMemo(() => rememberingSentences(t), [t]);
  return useMemo(() => {
    const text = filter.text.trim().toLowerCase();
    const textOf = (event: TimelineEvent) =>
      [sentenceOf(event), ...eventParticulars({ t, formats }, event).map((particular) => particular.text)]
        .join(' ')
        .toLowerCase();
    const isAll = text === '' && filter.member === null && filter.level === 'info';
    const shown = isAll
      ? events
      : events.filter((event) => passes(filter, event) && (text === '' || textOf(event).includes(text)));
    const rows = timelineRows(
      { all: events, shown },
      (one, other) =>
        one.kind === other.kind &&
        one.member === other.member &&
        one.level === other.level &&
        sentenceOf(one) === sentenceOf(other),
    );
    return { rows, shown: shown.length };
  }, [t, formats, events, filter, sentenceOf]);
}

/** Cached because every update compares the summaries of thousands of events. */
function rememberingSentences(t: Translate): (event: TimelineEvent) => string {
  const known = new WeakMap<TimelineEvent, string>();
  return (event) => {
    const sentence = known.get(event) ?? eventSentence(t, event);
    known.set(event, sentence);
    return sentence;
  };
}
