/** The lower part of the Overview: the timeline, with the tables as tabs beside it. */

import { type ReactNode, useMemo, useState } from 'react';
import { isChartAnnotation } from '#api/history/events.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect, useStore } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { type Tab, Tabs } from '#renderer/ui/tabs.tsx';
import { EventsTab } from '../frame/events/events-drawer.tsx';
import { RunExportButton } from '../shared/account/run-export-button.tsx';
import { selectFailures } from '../shared/commands/use-failures.ts';
import { PlaybackControls } from '../shared/replay/playback-controls.tsx';
import type { Replay } from '../shared/replay/use-replay.ts';
import { useMeanings } from '../shared/text/term.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { EnsembleTimeline, ZoomButtons } from '../shared/timeline/ensemble-timeline.tsx';
import type { FailureTimeline } from '../shared/timeline/use-timeline.ts';
import { useZoom } from '../shared/timeline/use-zoom.ts';

/** A position this close to the present returns to the live view. */
const liveThresholdMs = 300;

export interface OverviewTab extends Tab<string> {
  readonly label: string;
  /** Shown at the end of the tab bar. */
  readonly tools?: ReactNode;
}

export function OverviewTabs(props: {
  readonly tables: readonly OverviewTab[];
  readonly fitted: FailureTimeline;
  /** A remote ensemble has no recording. */
  readonly replay?: Replay;
  /** The panel has room for this many lanes, so that it keeps its height when a client appears. */
  readonly laneCount: number;
  /** Shown beside every tab. */
  readonly tools?: ReactNode;
  /** The panel takes the height of its column. */
  readonly isFilling?: boolean;
  /** The timeline and the events of a finished drill, in place of those of this ensemble. */
  readonly recorded?: Readonly<Record<'timeline' | 'events', ReactNode>>;
  readonly className?: string;
}) {
  const t = useTranslate();
  const store = useStore();
  const meaningsOf = useMeanings();
  const { clock } = useFormats();
  const { fitted, replay, tables, recorded, isFilling = false } = props;
  const cursorMs = replay?.shownAtMs ?? replay?.atMs ?? null;
  const hasFailures = useSelect((state) => selectFailures(state).length > 0);
  const [tab, setTab] = useState('timeline');
  const handle = useZoom(fitted, cursorMs);
  const cursor = replay && {
    label: t('replay.track'),
    text: cursorMs === null ? t('replay.live') : clock(cursorMs),
    atMs: cursorMs,
    onSeek: (atMs: number | null) => {
      const presentMs = Math.max(selectNow(store.getState()), handle.lanes?.recorded.toMs ?? 0);
      replay.seek(atMs === null || atMs > presentMs - liveThresholdMs ? null : atMs);
    },
  };
  const tabs: readonly OverviewTab[] = [
    {
      value: 'timeline',
      label: t('lanes.title'),
      content: recorded?.timeline ?? <EnsembleTimeline handle={handle} cursor={cursor} />,
      tools: recorded === undefined && (
        <>
          {replay?.atMs === null && !isFilling && (
            <span className="truncate text-xs text-ink-3">{t('lanes.drag')}</span>
          )}
          <ZoomButtons handle={handle} cursorMs={cursorMs} />
        </>
      ),
    },
    ...tables,
    { value: 'events', label: t('timeline.title'), content: recorded?.events ?? <EventsTab /> },
  ];
  const shown = tabs.find(({ value }) => value === tab) ?? { value: 'timeline', tools: tabs[0]?.tools };
  const isExportable =
    replay !== undefined && recorded === undefined && (hasFailures || shown.value === 'events');
  const lanes = 1 + (handle.lanes?.members.length ?? 0) + (handle.lanes?.clients.length ?? 0);
  return (
    <section
      aria-label={t('lanes.tabs')}
      style={
        isFilling
          ? { minHeight: `${7.75 + props.laneCount}rem`, contain: 'size' }
          : { height: heightOf(props.laneCount, lanes) }
      }
      className={classNames(
        'flex min-w-0 shrink-0 flex-col overflow-hidden rounded-lg border border-line bg-surface',
        props.className,
      )}
    >
      <Tabs
        label={t('lanes.tabs')}
        value={shown.value}
        tabs={tabs.map((entry) => ({ ...entry, hint: meaningsOf(entry.label) }))}
        onChoose={setTab}
        aside={
          <div className="flex min-w-0 items-center gap-2">
            {replay && <Playback replay={replay} />}
            {shown.tools}
            {props.tools}
            {isExportable && <RunExportButton />}
          </div>
        }
      />
    </section>
  );
}

/** Further lanes make the panel higher only as far as the ring still fits above it. */
function heightOf(reserved: number, lanes: number): string {
  const needed = (count: number) => `${7.75 + count}rem`;
  return `max(${needed(reserved)}, 30dvh, min(${needed(lanes)}, 100dvh - 26.5rem))`;
}

/** The recording may have events that the console has dropped, and lack the latest ones. */
function Playback({ replay }: { readonly replay: Replay }) {
  const events = useSelect(({ eventList }) => eventList.events);
  const recorded = replay.outline?.events;
  const marks = useMemo(() => [...(recorded ?? []), ...events].filter(isChartAnnotation), [recorded, events]);
  return <PlaybackControls replay={replay} marks={marks} />;
}
