/** Filters and groups events. The text filter matches the localized text. */

import { useMemo } from 'react';
import { reasonKey } from '#api/findings/findings.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { matchesEventFilter } from '#renderer/store/event-filter.ts';
import { type EventRow, eventRows } from '#renderer/store/event-rows.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { type SummarizeEvent, useEventSummary } from '../../shared/text/use-engine-text.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { formatEventDetails } from './event-details.ts';

export function useEventRows(): { readonly rows: readonly EventRow[]; readonly shown: number } {
  const t = useTranslate();
  const localize = useLocalize();
  const formats = useFormats();
  const { events, filter } = useSelect((state) => state.eventList);
  const summarize = useEventSummary();
  const summaryOf = useMemo(() => cachedSummaries(summarize), [summarize]);
  return useMemo(() => {
    const text = filter.text.trim().toLowerCase();
    const textOf = (event: EnsembleEvent) =>
      [summaryOf(event), ...formatEventDetails({ t, formats }, event).map((detail) => localize(detail.text))]
        .join(' ')
        .toLowerCase();
    const isUnfiltered = text === '' && filter.member === null && filter.level === 'info';
    const shown = isUnfiltered
      ? withoutRepeatedElections(events)
      : events.filter(
          (event) => matchesEventFilter(filter, event) && (text === '' || textOf(event).includes(text)),
        );
    // The text of a finding includes measurements, which differ between repetitions.
    const subjectOf = (event: EnsembleEvent) =>
      event.finding === undefined ? summaryOf(event) : reasonKey(event.finding);
    const rows = eventRows(
      { all: events, shown },
      (a, b) =>
        a.kind === b.kind && a.member === b.member && a.level === b.level && subjectOf(a) === subjectOf(b),
    );
    return { rows, shown: shown.length };
  }, [t, localize, formats, events, filter, summaryOf]);
}

/** A new leader reports its election, and so does the supervisor. Only the second event has the duration. */
function withoutRepeatedElections(events: readonly EnsembleEvent[]): readonly EnsembleEvent[] {
  const keyOf = ({ member, facts }: EnsembleEvent) => `${member} ${facts['term']}`;
  const elections = new Set(events.filter(({ kind }) => kind === 'leaderElected').map(keyOf));
  return events.filter((event) => event.kind !== 'memberBecameLeader' || !elections.has(keyOf(event)));
}

/** Cached because every update compares the summaries of thousands of events. */
function cachedSummaries(summarize: SummarizeEvent): SummarizeEvent {
  const cache = new WeakMap<EnsembleEvent, string>();
  return (event) => {
    const summary = cache.get(event) ?? summarize(event);
    cache.set(event, summary);
    return summary;
  };
}
