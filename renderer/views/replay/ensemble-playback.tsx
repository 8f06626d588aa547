/** Playback controls for the last 30 minutes of the running ensemble, with a banner during replay. */

import { lazy, Suspense, useMemo } from 'react';
import type { TimelineEvent } from '../../../cluster/api/history/timeline.ts';
import { termText } from '../../../cluster/i18n/message.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { selectQuery } from '../../store/queries.ts';
import { useSelect } from '../../store/store-context.tsx';
import type { TrackMark } from '../../ui/time-track.tsx';
import { useAge } from '../use-age.ts';
import { useEventSummary } from '../use-engine-text.ts';
import { useFormats } from '../use-formats.ts';
import { useShortcut } from '../use-shortcut.ts';
import { eventMarkStyle } from './marks.ts';
import { TimeBar } from './time-bar.tsx';
import type { Replay } from './use-replay.ts';

const ReplayBanner = lazy(async () => ({ default: (await import('./replay-banner.tsx')).ReplayBanner }));

export function EnsemblePlayback({ replay }: { readonly replay: Replay }) {
  const t = useTranslate();
  const ageOf = useAge();
  const marks = useEventMarks(replay);
  const { atMs, shownAtMs } = replay;
  const goLive = () => replay.seek(null);
  useShortcut('overview.present', atMs === null ? null : goLive);
  return (
    <div className="sticky top-0 z-20 border-b border-line bg-surface">
      {atMs !== null && (
        <Suspense>
          <ReplayBanner
            title={t('replay.title')}
            replay={replay}
            relativeTime={ageOf(shownAtMs ?? atMs)}
            link={(positionMs) => ({ screen: 'overview', member: null, at: positionMs })}
            onLeave={goLive}
          >
            <ActiveFaults atMs={shownAtMs ?? atMs} />
          </ReplayBanner>
        </Suspense>
      )}
      <TimeBar replay={replay} marks={marks} range={null} />
    </div>
  );
}

/** Merges recorded and live events, because the recording may have events that the timeline has dropped. */
function useEventMarks({ outline }: Replay): readonly TrackMark[] {
  const summarize = useEventSummary();
  const { clock } = useFormats();
  const events = useSelect((state) => state.timeline.events);
  return useMemo(() => {
    const recorded = outline?.events ?? [];
    const lastRecorded = recorded.at(-1)?.sequence ?? 0;
    const all: readonly TimelineEvent[] = [
      ...recorded,
      ...events.filter(({ sequence }) => sequence > lastRecorded),
    ];
    const drillStart = events.find(({ kind }) => kind === 'drillStarted')?.sequence ?? 0;
    return all.flatMap((event): readonly TrackMark[] => {
      const style = eventMarkStyle(event);
      if (style === null || event.sequence < drillStart) return [];
      const { atMs, sequence } = event;
      return [{ ...style, key: String(sequence), atMs, label: `${clock(atMs)} ${summarize(event)}` }];
    });
  }, [outline, events, summarize, clock]);
}

/** Lists the faults active at `atMs`. A drill's faults are hidden. */
function ActiveFaults({ atMs }: { readonly atMs: number }) {
  const localize = useLocalize();
  const t = useTranslate();
  const records = useSelect((state) => selectQuery(state.queries, 'fault.list', {}).last?.value);
  const active = (records ?? []).filter(
    ({ injectedAtMs, healedAtMs }) => injectedAtMs <= atMs && (healedAtMs === null || healedAtMs > atMs),
  );
  if (active.length === 0) return null;
  const faults = active.map(
    ({ request, members }) => `${localize(termText(request.fault.kind))} (${members.join(', ')})`,
  );
  return t('replay.activeFaults', { faults: faults.join(', ') });
}
