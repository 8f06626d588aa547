/** Playback controls: play, previous and next event, speed and seek bar. */
import { Pause, Play, Radio, SkipBack, SkipForward } from 'lucide-react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/button.tsx';
import type { TimeRange } from '../../ui/chart-model.ts';
import { Select } from '../../ui/field.tsx';
import { TimeTrack, type TrackMark } from '../../ui/time-track.tsx';
import { useFormats } from '../use-formats.ts';
import { useShortcut } from '../use-shortcut.ts';
import { speeds } from './use-position.ts';
import type { Replay } from './use-replay.ts';

/** Minimum duration of the bar, even if the recording is shorter. */
const rangeMsMin = 60_000;
/** Seeking this close to the end returns to the live view. */
const liveThresholdMs = 1_500;

export function TimeBar(props: {
  readonly replay: Replay;
  readonly marks: readonly TrackMark[];
  /** Null for a running ensemble, whose bar ends at the current time. */
  readonly range: TimeRange | null;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const { replay, marks } = props;
  const isRunning = props.range === null;
  const nowMs = useSelect(selectNow);
  const parts = replay.outline?.parts ?? [];
  const firstMs = parts[0]?.fromMs ?? nowMs;
  const range = props.range ?? { fromMs: Math.min(firstMs, nowMs - rangeMsMin), toMs: nowMs };
  const { toMs } = range;
  const isPast = replay.atMs !== null;
  const atMs = replay.shownAtMs ?? replay.atMs ?? toMs;
  const seek = (to: number) => replay.seek(isRunning && to > toMs - liveThresholdMs ? null : to);

  const stops = [...marks, ...replay.steps].map((stop) => stop.atMs).sort((a, b) => a - b);
  const before = stops.findLast((stop) => stop < Math.floor(atMs) && stop >= firstMs) ?? null;
  const after = isPast ? (stops.find((stop) => stop > atMs) ?? null) : null;
  const seekPrevious = before === null ? null : () => replay.seek(before);
  const seekNext = after === null ? null : () => replay.seek(after);
  const play = isPast && parts.length > 0 ? () => replay.play(!replay.isPlaying) : null;
  useShortcut('overview.earlier', seekPrevious);
  useShortcut('overview.later', seekNext);
  useShortcut('overview.play', play);

  return (
    <div role="toolbar" aria-label={t('replay.bar')} className="flex h-10 shrink-0 items-center gap-1 px-2.5">
      <IconButton
        label={t('replay.earlier')}
        disabled={seekPrevious === null}
        onClick={() => seekPrevious?.()}
      >
        <SkipBack size="1rem" aria-hidden />
      </IconButton>
      <IconButton
        label={replay.isPlaying ? t('replay.pause') : t('replay.play')}
        disabled={play === null}
        onClick={() => play?.()}
      >
        {replay.isPlaying ? <Pause size="1rem" aria-hidden /> : <Play size="1rem" aria-hidden />}
      </IconButton>
      <IconButton label={t('replay.later')} disabled={seekNext === null} onClick={() => seekNext?.()}>
        <SkipForward size="1rem" aria-hidden />
      </IconButton>
      <Select
        aria-label={t('replay.speed')}
        value={replay.speed}
        onChange={({ target }) =>
          replay.setSpeed(speeds.find((speed) => speed === Number(target.value)) ?? 1)
        }
      >
        {speeds.map((speed) => (
          <option key={speed} value={speed}>
            {speed}×
          </option>
        ))}
      </Select>
      <div className="mx-2 flex min-w-0 grow">
        <TimeTrack
          label={t('replay.track')}
          text={isPast ? clock(atMs) : t('replay.present')}
          range={range}
          atMs={atMs}
          marks={marks}
          gaps={findGaps(parts, range)}
          stepMs={1_000 * Math.min(1, replay.speed)}
          onSeek={seek}
        />
      </div>
      {isRunning && !isPast && (
        <span className="flex items-center gap-1 text-xs font-semibold text-ok">
          <Radio size="0.875rem" aria-hidden />
          {t('replay.live')}
        </span>
      )}
    </div>
  );
}

/** Unrecorded ranges before and between the parts. */
function findGaps(parts: readonly TimeRange[], { fromMs }: TimeRange): readonly TimeRange[] {
  const before = { fromMs, toMs: parts[0]?.fromMs ?? fromMs };
  const between = parts
    .slice(1)
    .map((part, index) => ({ fromMs: parts[index]?.toMs ?? 0, toMs: part.fromMs }));
  return [before, ...between].filter((gap) => gap.toMs > gap.fromMs);
}
