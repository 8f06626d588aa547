/** The stages of a write on a time axis: one row for the request, for each member and for each notified watcher. */

import type { ReactNode } from 'react';
import type { WriteTrace } from '#api/traffic/requests.ts';
import { escapeControls } from '#base/command-text.ts';
import { resultName } from '#base/request-kinds.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ClientLink } from '../../shared/client-display/client-link.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { type TraceAxis, traceAxis } from './trace-axis.ts';

const spanStyles = {
  request: { style: 'h-2.5 bg-accent', meaning: 'trace.legend.request' },
  toMember: { style: 'h-2.5 bg-line-strong', meaning: 'trace.legend.toMember' },
  disk: { style: 'h-2.5 bg-warn', meaning: 'trace.legend.disk' },
  toCommit: { style: 'h-0.5 bg-ok', meaning: 'trace.legend.toCommit' },
  missing: { style: 'h-0 border-t-2 border-dashed border-bad', meaning: 'trace.legend.missing' },
} as const;
const markStyles = {
  committed: { style: 'size-2 rotate-45 bg-ok ring-1 ring-surface', meaning: 'trace.legend.committed' },
  delivered: { style: 'size-2.5 rounded-full bg-accent', meaning: 'trace.legend.delivered' },
} as const;

type Shape =
  | { readonly span: keyof typeof spanStyles; readonly fromMs: number; readonly toMs: number }
  | { readonly mark: keyof typeof markStyles; readonly atMs: number };

type Member = WriteTrace['members'][number];

export function TraceChart({ trace }: { readonly trace: WriteTrace }) {
  const t = useTranslate();
  const { duration } = useFormats();
  const { write, members, deliveries, deliveryCount } = trace;
  const axis = traceAxis(trace);
  const request: Shape = { span: 'request', fromMs: 0, toMs: write.durationMs };
  const delivered = (atMs: number): Shape => ({ mark: 'delivered', atMs });
  const shapes = [
    request,
    ...members.flatMap((it) => shapesOf(it, axis)),
    ...deliveries.map((it) => delivered(it.sentMs)),
  ];
  const stage = (atMs: number | null) => <td>{atMs === null ? '–' : duration(atMs)}</td>;
  return (
    <figure className="text-xs">
      <table className="w-full table-fixed [&_td]:text-right [&_td]:whitespace-nowrap">
        <thead className="text-ink-3 [&_th]:font-medium">
          <tr>
            <th className="w-36 text-left min-[80rem]:w-44">{t('trace.received')}</th>
            <th className="px-3">
              <span className="sr-only">{t('trace.axis')}</span>
              <Ticks axis={axis} />
            </th>
            {(['trace.appended', 'trace.stored', 'trace.committed'] as const).map((label) => (
              <th key={label} className="w-18 text-right">
                {members.length > 0 ? t(label) : <span className="sr-only">{t(label)}</span>}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <Row name={t('trace.request')} axis={axis} shapes={[request]}>
            <td colSpan={3} className="font-medium">
              {t(write.result === 'noReply' ? 'trace.unanswered' : 'trace.answered', {
                duration: duration(write.durationMs),
              })}
            </td>
          </Row>
          {members.map((member) => (
            <Row
              key={member.member}
              name={t('common.member', { id: member.member })}
              axis={axis}
              shapes={shapesOf(member, axis)}
            >
              {stage(member.appendedMs)}
              {stage(member.storedMs)}
              {stage(member.committedMs)}
            </Row>
          ))}
          {[...deliveries.entries()].map(([position, { client, member, path, event, sentMs }]) => (
            <Row
              key={position}
              name={<ClientLink client={client} />}
              axis={axis}
              shapes={[delivered(sentMs)]}
            >
              <td colSpan={3} title={`${resultName(event)} ${escapeControls(path)}`}>
                {t('trace.notified', { member, duration: duration(sentMs) })}
              </td>
            </Row>
          ))}
        </tbody>
      </table>
      {deliveryCount > deliveries.length && (
        <p className="text-ink-3">
          {t('trace.moreDeliveries', { count: deliveryCount - deliveries.length })}
        </p>
      )}
      <Legend shapes={shapes} />
    </figure>
  );
}

/** The dashed line runs from the last stage that a member has reported. */
function shapesOf({ appendedMs, storedMs, committedMs }: Member, { lengthMs }: TraceAxis): readonly Shape[] {
  const shapes: Shape[] = [];
  if (appendedMs !== null) shapes.push({ span: 'toMember', fromMs: 0, toMs: appendedMs });
  if (storedMs !== null) shapes.push({ span: 'disk', fromMs: appendedMs ?? storedMs, toMs: storedMs });
  if (storedMs === null || committedMs === null)
    shapes.push({ span: 'missing', fromMs: storedMs ?? appendedMs ?? 0, toMs: lengthMs });
  else if (committedMs > storedMs) shapes.push({ span: 'toCommit', fromMs: storedMs, toMs: committedMs });
  if (committedMs !== null) shapes.push({ mark: 'committed', atMs: committedMs });
  return shapes;
}

const share = (atMs: number, { lengthMs }: TraceAxis) => `${(100 * Math.max(0, atMs)) / lengthMs}%`;

function Ticks({ axis }: { readonly axis: TraceAxis }) {
  const { duration } = useFormats();
  return (
    <div aria-hidden className="relative h-5 font-normal">
      {axis.ticksMs.map((atMs) => (
        <span
          key={atMs}
          className="absolute top-0.5 -translate-x-1/2 whitespace-nowrap"
          style={{ left: share(atMs, axis) }}
        >
          {atMs === 0 ? '0' : duration(atMs)}
        </span>
      ))}
    </div>
  );
}

function Row(props: {
  readonly name: ReactNode;
  readonly axis: TraceAxis;
  readonly shapes: readonly Shape[];
  readonly children: ReactNode;
}) {
  const { axis } = props;
  return (
    <tr className="border-t border-line">
      <th scope="row" className="truncate text-left font-normal">
        {props.name}
      </th>
      <td className="px-3">
        <div aria-hidden className="relative h-6">
          {axis.ticksMs.map((atMs) => (
            <span
              key={atMs}
              className="absolute inset-y-0 border-l border-line"
              style={{ left: share(atMs, axis) }}
            />
          ))}
          {axis.commitMs !== null && (
            <span
              className="absolute inset-y-0 border-l border-dotted border-ok"
              style={{ left: share(axis.commitMs, axis) }}
            />
          )}
          {props.shapes.map((shape) =>
            'span' in shape ? (
              <span
                key={shape.span}
                className={classNames(
                  'absolute top-1/2 min-w-px -translate-y-1/2',
                  spanStyles[shape.span].style,
                )}
                style={{ left: share(shape.fromMs, axis), width: share(shape.toMs - shape.fromMs, axis) }}
              />
            ) : (
              <span
                key={shape.mark}
                className={classNames('absolute top-1/2 -translate-1/2', markStyles[shape.mark].style)}
                style={{ left: share(shape.atMs, axis) }}
              />
            ),
          )}
        </div>
      </td>
      {props.children}
    </tr>
  );
}

function Legend({ shapes }: { readonly shapes: readonly Shape[] }) {
  const t = useTranslate();
  const entries = new Set(
    shapes.map((shape) => ('span' in shape ? spanStyles[shape.span] : markStyles[shape.mark])),
  );
  return (
    <figcaption className="mt-1 flex flex-wrap gap-x-3 text-ink-2">
      {[...entries].map(({ style, meaning }) => (
        <span key={meaning} className="flex items-center gap-1.5">
          <span aria-hidden className={classNames('min-w-2', style)} />
          {t(meaning)}
        </span>
      ))}
    </figcaption>
  );
}
