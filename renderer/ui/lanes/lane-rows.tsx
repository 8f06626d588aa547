/** The names and the spans of a lane chart. */
import { memo } from 'react';
import { classNames } from '../class-names.ts';
import { isInterruption, mergeCrowded, placeSpans, type Scale } from './lane-layout.ts';
import type { Lane, Mark, SpanStyle } from './lane-model.ts';

const styles: Readonly<Record<SpanStyle, string>> = {
  ok: 'bg-ok-soft text-ok',
  held: 'bg-ok font-semibold text-surface',
  neutral: 'bg-[color-mix(in_srgb,var(--line)_55%,var(--surface))] text-ink-2',
  leader: 'bg-accent font-semibold text-on-accent',
  impairedLeader: 'bg-accent-soft bg-striped font-semibold text-accent',
  warn: 'bg-warn-soft font-medium text-warn ring-1 ring-warn/35 ring-inset',
  stopped: 'bg-bad-soft bg-striped font-semibold text-bad ring-1 ring-bad/45 ring-inset',
  down: 'bg-bad-soft font-semibold text-bad ring-1 ring-bad/25 ring-inset',
  unknown: 'border border-dashed border-line-strong bg-surface bg-hatched text-ink-3',
};

/** A pattern or a pale colour cannot be seen in a span that is narrower than this. */
const solidWidthMax = 6;
const iconWidthMin = 16;
const solidStyles: Partial<Record<SpanStyle, string>> = {
  stopped: 'bg-bad',
  down: 'bg-bad',
  warn: 'bg-warn',
};

const rowClass = (lanes: readonly Lane[], index: number) =>
  classNames(
    'relative flex max-h-6 min-h-3.5 shrink-0 grow basis-0 items-center',
    index > 0 && (lanes[index - 1]?.group === lanes[index]?.group ? 'mt-0.5' : 'mt-1.5'),
  );

export function LaneNames({ lanes }: { readonly lanes: readonly Lane[] }) {
  return lanes.map(({ key, name }, index) => (
    <div key={key} title={name} className={rowClass(lanes, index)}>
      <span className="truncate text-xs leading-3.5 text-ink-2">{name}</span>
    </div>
  ));
}

/** Memoized because the cursor moves in every frame of a replay. */
export const LaneRows = memo(function LaneRows(props: {
  readonly lanes: readonly Lane[];
  readonly marks: readonly Mark[];
  readonly scale: Scale;
}) {
  const rows = props.lanes.map(({ key, spans }) => ({ key, ...placeSpans(props.scale, spans, props.marks) }));
  const spanCount = rows.reduce((sum, { placed }) => sum + placed.length, 0);
  return rows.map(({ key, placed, callout }, index) => {
    const { separate, paths } = mergeCrowded(placed, spanCount);
    return (
      <div key={key} data-lane={key} className={rowClass(props.lanes, index)}>
        {[...paths].map(([style, path]) => (
          <span
            key={style}
            className={classNames(
              'absolute inset-0',
              solidStyles[style] ?? styles[style],
              isInterruption({ style }) && 'z-1',
            )}
            style={{ clipPath: `path('${path}')` }}
          />
        ))}
        {separate.map(({ span, left, width, label }) => (
          <span
            key={span.fromMs}
            title={span.label}
            className={classNames(
              'absolute inset-y-0 flex items-center gap-1 overflow-hidden rounded-xs',
              label === null && 'justify-center',
              (width < solidWidthMax && solidStyles[span.style]) || styles[span.style],
              isInterruption(span) && 'z-1',
            )}
            style={{
              left,
              width: width < solidWidthMax ? width : width - 1,
              paddingLeft: label === null ? 0 : label.left + 5,
              paddingRight: label === null ? 0 : width - label.left - label.width,
            }}
          >
            {span.icon && (label !== null || width >= iconWidthMin) && (
              <span.icon size="0.75rem" className="shrink-0" />
            )}
            {label !== null && <span className="truncate">{label.text}</span>}
          </span>
        ))}
        {callout !== null && (
          <span
            className={classNames('absolute z-3 flex items-center', !callout.isAfter && 'flex-row-reverse')}
            style={{ left: callout.left, width: callout.width }}
          >
            <span
              className={classNames(
                'border-y-4 border-y-transparent',
                callout.isAfter ? 'border-r-8 border-r-bad' : 'border-l-8 border-l-bad',
              )}
            />
            <span className="rounded-full border border-bad bg-surface px-1.5 leading-3 font-semibold whitespace-nowrap text-bad">
              {callout.text}
            </span>
          </span>
        )}
      </div>
    );
  });
});
