/** A playback slider with event markers. */
import type { LucideIcon } from 'lucide-react';
import { type KeyboardEvent, type PointerEvent, useMemo, useRef } from 'react';
import type { TimeRange } from './chart-model.ts';
import { classNames } from './class-names.ts';
import type { Tone } from './tag.tsx';
import { useSize } from './use-size.ts';

export interface TrackMark {
  readonly key: string;
  readonly atMs: number;
  readonly label: string;
  readonly tone: Tone;
  readonly icon: LucideIcon;
}

/** Markers closer than this many pixels would overlap, so they are grouped. */
const markWidth = 36;

const tones: Readonly<Record<Tone, string>> = {
  bad: 'text-bad',
  warn: 'text-warn',
  accent: 'text-accent',
  ok: 'text-ok',
  idle: 'text-ink-3',
};
/** A group shows its most severe marker. */
const bySeverity = Object.keys(tones);

interface MarkGroup {
  readonly left: number;
  readonly marks: readonly TrackMark[];
}

export function TimeTrack(props: {
  readonly label: string;
  /** The current position, for screen readers. */
  readonly text: string;
  readonly range: TimeRange;
  readonly atMs: number;
  readonly marks: readonly TrackMark[];
  /** Gaps in the recording. */
  readonly gaps: readonly TimeRange[];
  /** Arrow-key step. Shift multiplies it by ten. */
  readonly stepMs: number;
  readonly onSeek: (atMs: number) => void;
}) {
  const { range, marks, stepMs, onSeek } = props;
  const track = useRef<HTMLDivElement>(null);
  const { width } = useSize(track);
  const spanMs = range.toMs - range.fromMs;
  const left = (ms: number) => Math.min(1, Math.max(0, (ms - range.fromMs) / spanMs)) * width;
  const groups = useMemo(() => groupMarks(marks, { range, width }), [marks, range, width]);
  const atMs = Math.min(range.toMs, Math.max(range.fromMs, props.atMs));

  function seekToPointer(event: PointerEvent<HTMLElement>): void {
    const x = event.clientX - (track.current?.getBoundingClientRect().left ?? 0);
    // Snap to a nearby marker on click, but not while dragging.
    const near =
      event.type === 'pointerdown' ? groups.find((group) => Math.abs(group.left - x) < 8) : undefined;
    onSeek(
      near?.marks[0]?.atMs ?? range.fromMs + (Math.min(width, Math.max(0, x)) / Math.max(1, width)) * spanMs,
    );
  }

  function handleKeyDown(event: KeyboardEvent): void {
    const multiplier = event.shiftKey ? 10 : 1;
    const moves: Readonly<Record<string, number | undefined>> = {
      ArrowLeft: atMs - stepMs * multiplier,
      ArrowDown: atMs - stepMs * multiplier,
      ArrowRight: atMs + stepMs * multiplier,
      ArrowUp: atMs + stepMs * multiplier,
      PageDown: atMs - 60_000,
      PageUp: atMs + 60_000,
      Home: range.fromMs,
      End: range.toMs,
    };
    const to = moves[event.key];
    if (to === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    onSeek(Math.min(range.toMs, Math.max(range.fromMs, to)));
  }

  return (
    <div
      ref={track}
      role="slider"
      tabIndex={0}
      aria-label={props.label}
      aria-valuemin={Math.round(range.fromMs)}
      aria-valuemax={Math.round(range.toMs)}
      aria-valuenow={Math.round(atMs)}
      aria-valuetext={props.text}
      onKeyDown={handleKeyDown}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        seekToPointer(event);
      }}
      onPointerMove={(event) =>
        event.currentTarget.hasPointerCapture(event.pointerId) && seekToPointer(event)
      }
      className="relative h-8 min-w-0 grow cursor-pointer touch-none rounded select-none"
    >
      <span className="absolute inset-x-0 bottom-1 h-1.5 rounded-full bg-line" />
      <span className="absolute bottom-1 left-0 h-1.5 rounded-full bg-accent" style={{ width: left(atMs) }} />
      {props.gaps.map(({ fromMs, toMs }) => (
        <span
          key={fromMs}
          className="absolute bottom-1 h-1.5 bg-sunken bg-hatched"
          style={{ left: left(fromMs), width: left(toMs) - left(fromMs) }}
        />
      ))}
      {groups.map((group) => (
        <Mark key={group.marks[0]?.key} group={group} />
      ))}
      <span
        className="absolute bottom-0 h-3.5 w-1.5 -translate-x-1/2 rounded-full border border-surface bg-ink"
        style={{ left: left(atMs) }}
      />
    </div>
  );
}

function Mark({ group: { left, marks } }: { readonly group: MarkGroup }) {
  const [worst] = [...marks].sort((a, b) => bySeverity.indexOf(a.tone) - bySeverity.indexOf(b.tone));
  if (worst === undefined) return null;
  const Icon = worst.icon;
  return (
    <span
      title={marks.map(({ label }) => label).join('\n')}
      className={classNames(
        'absolute top-0 flex h-6 -translate-x-1/2 flex-col items-center',
        tones[worst.tone],
      )}
      style={{ left }}
    >
      <Icon size="0.875rem" strokeWidth={2.5} aria-hidden />
      {marks.length > 1 && (
        <span className="absolute -top-0.5 left-full rounded-full bg-sunken px-0.5 text-2xs leading-none text-ink-2">
          +{marks.length - 1}
        </span>
      )}
      <span className="w-px grow bg-current" />
    </span>
  );
}

function groupMarks(
  marks: readonly TrackMark[],
  { range, width }: { readonly range: TimeRange; readonly width: number },
): readonly MarkGroup[] {
  const groups: { left: number; marks: TrackMark[] }[] = [];
  for (const mark of marks) {
    if (mark.atMs < range.fromMs || mark.atMs > range.toMs) continue;
    const left = ((mark.atMs - range.fromMs) / (range.toMs - range.fromMs)) * width;
    const last = groups.at(-1);
    if (last !== undefined && left - last.left < markWidth) last.marks.push(mark);
    else groups.push({ left, marks: [mark] });
  }
  return groups;
}
