/** The Overview of a finished drill, at any moment of its recording. */

import { type ReactNode, useEffect, useMemo } from 'react';
import type { Lanes } from '#api/history/timeline.ts';
import { describeTimeline } from '#api/timeline/describe-timeline.ts';
import type { Mark, TimelineData } from '#api/timeline/lane-model.ts';
import { storyLanes } from '#drills/report/story-lanes.ts';
import {
  useEngineTranslate,
  useLanguage,
  useLocalize,
  useTranslate,
} from '#renderer/i18n/language-context.tsx';
import type { TimeRange } from '#renderer/ui/chart-model.ts';
import { TimelineChart } from '#renderer/ui/timeline/timeline-chart.tsx';
import { EnsembleDashboard } from '../overview-screen/ensemble-dashboard.tsx';
import { LazyWorkload } from '../overview-screen/lazy-workload.tsx';
import { MemberTable } from '../overview-screen/member-table.tsx';
import { OverviewTabs } from '../overview-screen/overview-tabs.tsx';
import { ObservedAccount } from '../shared/account/observed-account.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { TimeLink } from '../shared/moments/moment-links.tsx';
import { reportMarkKinds } from '../shared/replay/marks.ts';
import { PlaybackControls } from '../shared/replay/playback-controls.tsx';
import { ReplayBanner } from '../shared/replay/replay-banner.tsx';
import { ReplayState, ReplayView } from '../shared/replay/replay-view.tsx';
import { StepsPanel } from '../shared/replay/steps-panel.tsx';
import { useFormattedSteps } from '../shared/replay/use-formatted-steps.ts';
import { type Replay, useReplay } from '../shared/replay/use-replay.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import { useLocalText } from '../shared/text/use-local-text.ts';

/** Padding before the first and after the last report event. */
const paddingMs = 5_000;

export function DrillReplay({ run, atMs: routeMs }: { readonly run: string; readonly atMs: number }) {
  const { navigate, replace } = useOperations();
  const { duration } = useFormats();
  const route = { screen: 'drills', drill: null, run } as const;
  const replay = useReplay(run, {
    routeMs,
    onMove: (positionMs, isNew) =>
      (isNew ? navigate : replace)({ ...route, ...(positionMs === null ? {} : { at: positionMs }) }),
  });
  const t = useEngineTranslate(replay.last?.ensemble.view?.engine ?? 'raft');
  const report = useQuery('drill.report', { run }).query.last?.value;
  const language = useLanguage() === 'zh' ? 'zh' : 'en';
  const lanes = useMemo(() => report && storyLanes(report, language), [report, language]);
  const steps = useFormattedSteps(replay);
  const { outline, atMs, shownAtMs, seek } = replay;
  const { fromMs, toMs } = playableRange(replay);
  // Clamp the position to the playable range.
  const isBefore = atMs !== null && outline !== null && atMs < fromMs;
  const isAfter = atMs !== null && outline !== null && atMs > toMs;
  useEffect(() => {
    if (isBefore) seek(fromMs);
    if (isAfter) seek(toMs);
  }, [isBefore, isAfter, fromMs, toMs, seek]);
  const displayMs = shownAtMs ?? atMs ?? 0;
  const faultMs = outline?.story.find(({ kind }) => kind === 'fault')?.atMs ?? null;
  const sinceMs = faultMs === null ? -1 : displayMs - faultMs;
  const marks = useStoryMarks(replay);
  if (outline === null)
    return (
      <ReplayView replay={replay} hasLiveState={false}>
        {null}
      </ReplayView>
    );
  const tableOf = (content: ReactNode) => (
    <ReplayState replay={replay}>
      <div className="flex min-h-0 flex-col overflow-y-auto *:shrink-0">
        {replay.last !== null && content}
      </div>
    </ReplayState>
  );
  const fitted = { id: null, lanes, lastKnown: lanes, originMs: faultMs, error: null };
  return (
    <div className="@container flex grow flex-col gap-2 p-2">
      <ReplayBanner
        title={t('replay.drillTitle')}
        replay={replay}
        relativeTime={
          sinceMs < 0 ? t('replay.beforeFault') : t('replay.sinceFault', { span: duration(sinceMs) })
        }
        link={(positionMs) => ({ ...route, at: positionMs })}
        onLeave={null}
      />
      {!isBefore && !isAfter && (
        <ReplayView replay={replay} hasLiveState={false}>
          <EnsembleDashboard
            aside={
              lanes?.observed !== undefined && (
                <ObservedAccount fitted={fitted} note={t('replay.accountNote')} />
              )
            }
          />
        </ReplayView>
      )}
      <OverviewTabs
        fitted={fitted}
        laneCount={2 + (lanes?.members.length ?? 0)}
        tables={[
          { value: 'members', label: t('lanes.members'), content: tableOf(<MemberTable />) },
          { value: 'workload', label: t('workload.title'), content: tableOf(<LazyWorkload />) },
        ]}
        tools={
          <>
            <span className="mr-2 text-xs whitespace-nowrap">
              <TimeLink atMs={displayMs}>{t('past.treeAt')}</TimeLink>
            </span>
            <PlaybackControls replay={replay} marks={marks} />
          </>
        }
        recorded={{
          timeline: <RecordingTimeline lanes={lanes} replay={replay} story={marks} originMs={faultMs} />,
          events: <StepsPanel steps={steps} atMs={displayMs} onSeek={seek} />,
        }}
      />
    </div>
  );
}

function useStoryMarks({ outline }: Replay): readonly Mark[] {
  const localText = useLocalText();
  return useMemo(
    () =>
      (outline?.story ?? []).map(({ atMs, kind, text }) => ({
        kind: reportMarkKinds[kind],
        atMs,
        label: localText(text),
        text: localText(text),
      })),
    [outline, localText],
  );
}

/** The padded range of the report events (`story`), or the whole recording if there are none. */
function playableRange({ outline }: Replay): TimeRange {
  const { parts = [], story = [] } = outline ?? {};
  const firstMs = parts[0]?.fromMs ?? 0;
  const lastMs = parts.at(-1)?.toMs ?? 1;
  return {
    fromMs: Math.floor(Math.max(firstMs, (story[0]?.atMs ?? firstMs) - paddingMs)),
    toMs: Math.ceil(Math.min(lastMs, (story.at(-1)?.atMs ?? lastMs) + paddingMs)),
  };
}

/** The lanes come from the report. Until it has loaded, the chart has only marks. */
function RecordingTimeline(props: {
  readonly lanes: Lanes | undefined;
  readonly replay: Replay;
  readonly story: readonly Mark[];
  readonly originMs: number | null;
}) {
  const t = useTranslate();
  const { lanes, replay, story, originMs } = props;
  const { clock } = useFormats();
  const engine = replay.last?.ensemble.view?.engine;
  const localize = useLocalize(engine);
  const data = useMemo((): TimelineData => {
    if (lanes === undefined) return { lanes: [], marks: story, localize };
    const described = describeTimeline(lanes, { engine: engine ?? 'raft', localize });
    const marks = [
      ...described.marks.filter(({ kind }) => kind !== 'repair'),
      ...story.filter(({ kind }) => kind === 'action'),
    ];
    return { ...described, marks: marks.sort((a, b) => a.atMs - b.atMs) };
  }, [lanes, engine, story, localize]);
  const range = playableRange(replay);
  const atMs = replay.shownAtMs ?? replay.atMs ?? range.toMs;
  const onSeek = (toMs: number | null) => replay.seek(toMs ?? range.toMs);
  return (
    <div className="flex min-h-0 grow overflow-y-auto px-3 py-1.5">
      <TimelineChart
        label={t('lanes.title')}
        data={data}
        range={range}
        originMs={originMs}
        clock={clock}
        cursor={{ label: t('replay.track'), text: clock(atMs), atMs, onSeek }}
      />
    </div>
  );
}
