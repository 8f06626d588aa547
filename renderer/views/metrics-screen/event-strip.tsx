/** The marks and the lane of the writes above the charts, as on the Overview. Selecting a mark zooms to it. */
import { useMemo } from 'react';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { classifyEvent } from '#api/history/events.ts';
import { describeTimeline } from '#api/timeline/describe-timeline.ts';
import type { TimelineData } from '#api/timeline/lane-model.ts';
import { useEngine, useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ChartBand, TimeRange } from '#renderer/ui/chart-model.ts';
import { TimelineChart } from '#renderer/ui/timeline/timeline-chart.tsx';
import { useLastKnown } from '../shared/commands/use-last-known.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useEventSummary } from '../shared/text/use-engine-text.ts';
import { useFormats } from '../shared/text/use-formats.ts';

const zoomPaddingMs = 15_000;
const pollMs = 2_000;
/** A live range moves in every second. Its start is rounded, so that the query stays the same. */
const stepMs = 60_000;

/** Events that are no part of a failure, such as a change of the settings, get a mark too. */
export function useMetricLanes(range: TimeRange, events: readonly EnsembleEvent[]): TimelineData | undefined {
  const localize = useLocalize();
  const engine = useEngine();
  const summarize = useEventSummary();
  const [fromMs, toMs] = [
    Math.floor(range.fromMs / stepMs) * stepMs,
    Math.ceil(range.toMs / stepMs) * stepMs,
  ];
  const { query } = useQuery('lanes.read', { failure: null, fromMs, toMs, clients: 0 }, { everyMs: pollMs });
  const lanes = useLastKnown(query.last?.value);
  return useMemo(() => {
    if (lanes === undefined) return undefined;
    const data = describeTimeline({ ...lanes, members: [], clients: [] }, { engine, localize });
    const notes = events
      .filter((event) => classifyEvent(event).chart === 'instant' && !hasOwnMark.has(event.kind))
      .map((event) => ({
        kind: 'note' as const,
        atMs: event.atMs,
        label: summarize(event),
        text: summarize(event),
      }));
    return { ...data, marks: [...data.marks, ...notes].sort((a, b) => a.atMs - b.atMs) };
  }, [lanes, events, engine, localize, summarize]);
}

const hasOwnMark: ReadonlySet<EnsembleEvent['kind']> = new Set([
  'leaderElected',
  'memberRestarted',
  'recoveryStarted',
]);

/** Each chart shades the stops of the writes. It names a mark only on hover, so that nothing competes with the data. */
export function bandsOf(data: TimelineData | undefined): readonly ChartBand[] {
  const stops = data?.lanes[0]?.spans.filter(({ style }) => style === 'stopped' || style === 'bounded') ?? [];
  return [
    ...stops.map(({ label, fromMs, toMs }) => ({ label, token: '--bad-soft', fromMs, toMs })),
    ...(data?.marks ?? []).map(({ label, atMs }) => ({
      label,
      token: null,
      fromMs: atMs,
      toMs: atMs,
    })),
  ];
}

export function EventStrip(props: {
  readonly data: TimelineData | undefined;
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange) => void;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const { data, range } = props;
  const zoomTo = (atMs: number) =>
    props.onRange({ fromMs: atMs - zoomPaddingMs, toMs: atMs + zoomPaddingMs });
  // Minutes of events leave no room for labels. Each icon has its sentence as a tooltip.
  const icons = useMemo(
    () => data && { ...data, marks: data.marks.map((mark) => ({ ...mark, label: '' })) },
    [data],
  );
  const visible = data?.marks.filter(({ atMs }) => atMs >= range.fromMs && atMs <= range.toMs) ?? [];
  return (
    <section
      aria-label={t('metrics.eventsRegion')}
      className="relative flex min-h-22 shrink-0 border-b border-line px-3 py-1"
    >
      <h2 className="sr-only">{t('lanes.title')}</h2>
      {icons && (
        <TimelineChart
          label={t('lanes.title')}
          data={icons}
          range={range}
          originMs={null}
          clock={clock}
          onMark={zoomTo}
        />
      )}
      {/* The keyboard reaches the marks through these buttons. */}
      {visible.map(({ atMs, label }) => (
        <button
          key={`${atMs} ${label}`}
          type="button"
          className="absolute top-1 left-3 z-10 rounded bg-surface px-1 text-xs not-focus:sr-only"
          onClick={() => zoomTo(atMs)}
        >
          {label}
        </button>
      ))}
    </section>
  );
}
