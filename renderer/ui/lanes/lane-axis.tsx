/** The time axis of a lane chart with its marks, whose lines cross the lanes. */
import { Fragment, memo } from 'react';
import { classNames } from '../class-names.ts';
import type { Tone } from '../tag.tsx';
import {
  labelWidth,
  offsetText,
  overlaps,
  placeMarks,
  positionOf,
  type Scale,
  ticksOf,
} from './lane-layout.ts';
import type { Mark } from './lane-model.ts';

const tones: Readonly<Record<Tone, string>> = {
  bad: 'text-bad',
  warn: 'text-warn',
  accent: 'text-accent',
  ok: 'text-ok',
  idle: 'text-ink-3',
};

export const LaneAxis = memo(function LaneAxis(props: {
  readonly scale: Scale;
  readonly marks: readonly Mark[];
  readonly originMs: number | null;
  readonly clock: (atMs: number) => string;
}) {
  const { scale, originMs, clock } = props;
  const marks = placeMarks(scale, props.marks);
  const { stepMs, times } = ticksOf(scale, originMs ?? 0);
  const ticks = times.map((atMs) => {
    const label =
      originMs === null ? clock(atMs).slice(0, stepMs < 1_000 ? 12 : 8) : offsetText(atMs - originMs, stepMs);
    const box = { left: positionOf(scale, atMs), width: labelWidth(scale, { label }) };
    const isCovered = marks.some((mark) => mark.label?.row === 1 && overlaps(mark.label, box));
    return { atMs, left: box.left, label: isCovered || box.left + box.width > scale.width ? '' : label };
  });
  return (
    <>
      {ticks.map(({ atMs, left, label }) => (
        <span
          key={atMs}
          className="absolute top-4 bottom-0 border-l border-line pl-1 whitespace-nowrap text-ink-3"
          style={{ left }}
        >
          {label}
        </span>
      ))}
      {marks.map(({ mark, x, label }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: several marks can have the same time and text.
        <Fragment key={index}>
          <span
            title={mark.text}
            data-mark={mark.atMs}
            className={classNames(
              'absolute z-2 w-px bg-current',
              tones[mark.tone],
              label === null ? 'top-6' : label.row === 0 ? 'top-0.5' : 'top-4.5',
              mark.isMinor ? (label === null ? 'h-2' : label.row === 0 ? 'h-7.5' : 'h-3.5') : 'bottom-0',
            )}
            style={{ left: x }}
          />
          {label !== null && (
            <span
              title={mark.text}
              data-mark={mark.atMs}
              className={classNames(
                'absolute z-3 flex items-center gap-1 bg-surface px-1 whitespace-nowrap',
                tones[mark.tone],
                label.row === 0 ? 'top-0' : 'top-4',
                !mark.isMinor && 'font-semibold',
              )}
              style={label.left < x ? { right: scale.width - x } : { left: x + 1 }}
            >
              <mark.icon size="0.75rem" strokeWidth={2.5} />
              {mark.label}
            </span>
          )}
        </Fragment>
      ))}
    </>
  );
});
