/** The buttons and the shortcuts of a replay: play, pause, the previous and the next event, and the speed. */
import { Pause, Play, SkipBack, SkipForward } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { useShortcut } from '../shortcuts/use-shortcut.ts';
import { speeds } from './use-position.ts';
import type { Replay } from './use-replay.ts';

/** `marks` are further events to step to. In the live view, only the shortcut for the previous event works. */
export function PlaybackControls(props: {
  readonly replay: Replay;
  readonly marks: readonly { readonly atMs: number }[];
}) {
  const t = useTranslate();
  const { replay, marks } = props;
  const nowMs = useSelect(selectNow);
  const parts = replay.outline?.parts ?? [];
  const firstMs = parts[0]?.fromMs ?? Number.POSITIVE_INFINITY;
  const isPast = replay.atMs !== null;
  const atMs = replay.shownAtMs ?? replay.atMs ?? nowMs;
  const stops = [...marks, ...replay.steps].map((stop) => stop.atMs).sort((a, b) => a - b);
  const before = stops.findLast((stop) => stop < Math.floor(atMs) && stop >= firstMs) ?? null;
  const after = isPast ? (stops.find((stop) => stop > atMs) ?? null) : null;
  const seekPrevious = before === null ? null : () => replay.seek(before);
  const seekNext = after === null ? null : () => replay.seek(after);
  const play = isPast && parts.length > 0 ? () => replay.play(!replay.isPlaying) : null;
  useShortcut('overview.earlier', seekPrevious);
  useShortcut('overview.later', seekNext);
  useShortcut('overview.play', play);
  if (!isPast) return null;
  return (
    <div role="toolbar" aria-label={t('replay.bar')} className="flex shrink-0 items-center gap-1">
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
    </div>
  );
}
