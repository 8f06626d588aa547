/** Shows the history of each copy on one zxid axis, with snapshots, damage, gaps and points of divergence. */

import { Diamond, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { copiesAnswer } from '#api/outage/copies-answer.ts';
import type { ComparedCopy, CopiesComparison, ZxidRange } from '#api/outage/data-copies.ts';
import { hexId } from '#base/ids.ts';
import type { CopyRow } from '#features/production/outage/diagnosis/report/server-rows.ts';
import {
  rangeText,
  type ZxidAxis,
  zxidAxis,
} from '#features/production/outage/diagnosis/report/zxid-axis.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';

const columns = 'grid grid-cols-[minmax(0,1fr)] gap-x-4 px-3 @2xl:grid-cols-[17rem_minmax(0,1fr)]';
const states = {
  intact: { tone: 'ok', label: 'copies.intact' },
  damaged: { tone: 'bad', label: 'copies.damaged' },
  empty: { tone: 'idle', label: 'copies.empty' },
  unknown: { tone: 'warn', label: 'copies.dataUnknown' },
} as const;
const gapStyle = 'border border-bad bg-bad-soft';
const divergenceStyle = 'border-l-2 border-dashed border-ink';
const snapshotIcon = <Diamond size="0.75rem" className="fill-ink-2 text-surface" aria-hidden />;
const damageIcon = <X size="0.875rem" strokeWidth={3.5} className="text-bad" aria-hidden />;

function colorOf({ histories }: CopiesComparison, id: string): string {
  const history = histories.find((candidate) => candidate.id === id);
  return history?.relation === 'main' ? 'bg-accent' : history?.isCandidate ? 'bg-warn' : 'bg-ink-3';
}

export function HistoryChart({
  view,
  rows = view.copies.map((copy) => ({ copy, label: copy.name })),
  title,
  isCompact = false,
}: {
  readonly view: CopiesComparison;
  readonly rows?: readonly CopyRow[];
  readonly title?: string;
  /** Omits the figures and the descriptions of damage. */
  readonly isCompact?: boolean;
}) {
  const localize = useLocalize();
  const t = useTranslate();
  const axis = zxidAxis(view);
  const swatch = (style: string) => <span className={classNames('h-2.5 w-4', style)} />;
  const legend: readonly (readonly [string, ReactNode])[] = [
    ...view.histories.map(({ id }) => [t('copies.history', { id }), swatch(colorOf(view, id))] as const),
    [t('copies.snapshot'), snapshotIcon],
    [t('copies.damage'), damageIcon],
    [t('copies.gap'), swatch(gapStyle)],
    [t('copies.divergence'), swatch(`${divergenceStyle} max-w-0`)],
    [t('copies.scale'), null],
  ];
  return (
    <Panel title={title ?? t('copies.copies')}>
      <p className="px-3 pb-2 font-medium empty:hidden">
        {copiesAnswer(view)
          .map((text) => localize(text))
          .join(' ')}
      </p>
      <div className={columns} aria-hidden>
        <div className="mx-1.5 flex text-xs text-ink-3 @2xl:col-start-2">
          {axis.epochs.map(({ epoch, from, to }) => (
            <span
              key={epoch}
              className="truncate border-l border-line-strong indent-1"
              style={{ width: `${to - from}%` }}
            >
              {t('copies.epoch', { epoch: String(epoch) })}
            </span>
          ))}
        </div>
      </div>
      <ul>
        {rows.map(({ copy, label }) => (
          <li key={copy.name} className={classNames(columns, 'border-t border-line py-2')}>
            <CopyFacts
              copy={copy}
              name={localize(label)}
              isDecided={view.plan !== null}
              isCompact={isCompact}
            />
            <div>
              <Track copy={copy} view={view} axis={axis} />
              {!isCompact && <Problems copy={copy} />}
            </div>
          </li>
        ))}
      </ul>
      <ul className="flex flex-wrap gap-x-4 border-t border-line px-3 py-2 text-xs text-ink-3">
        {legend.map(([label, sign]) => (
          <li key={label} className="flex items-center gap-1.5">
            {sign}
            {label}
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function CopyFacts({
  copy,
  name,
  isDecided,
  isCompact,
}: {
  readonly copy: ComparedCopy;
  readonly name: string;
  readonly isCompact: boolean;
  readonly isDecided: boolean;
}) {
  const t = useTranslate();
  const { folders, state, isNewest, history, lastZxid, lostTransactions: count } = copy;
  return (
    <div className="text-xs text-ink-2">
      <p className="flex flex-wrap items-center gap-x-1.5">
        <strong className="truncate text-sm text-ink" title={folders.join('\n')}>
          {name}
        </strong>
        <Tag tone={states[state].tone}>{t(states[state].label)}</Tag>
        {isNewest && isDecided && <Tag tone="idle">{t('copies.newest')}</Tag>}
      </p>
      {!isCompact && history !== null && lastZxid !== null && (
        <p>
          {t('copies.history', { id: history })} · <span className="font-mono">{hexId(lastZxid)}</span>
        </p>
      )}
      {!isCompact && count > 0 && state !== 'unknown' && <p>{t('copies.lost', { count })}</p>}
    </div>
  );
}

function Track({
  copy,
  view,
  axis,
}: {
  readonly copy: ComparedCopy;
  readonly view: CopiesComparison;
  readonly axis: ZxidAxis;
}) {
  const bar = (range: ZxidRange, style: string, label: string) => (
    <span
      key={`${label} ${range.from}`}
      title={`${label} ${rangeText(range)}`}
      className={classNames('absolute top-4 h-3 min-w-1', style)}
      style={{ left: `${axis.after(Number(range.from) - 1)}%`, right: `${100 - axis.after(range.to)}%` }}
    />
  );
  const mark = (zxid: string, title: string, icon: ReactNode) => (
    <span
      key={title}
      title={title}
      className="absolute top-0.5 -translate-x-1/2"
      style={{ left: `${axis.after(zxid)}%` }}
    >
      {icon}
    </span>
  );
  const t = useTranslate();
  const others = view.histories.filter(({ relation }) => relation !== 'main');
  return (
    <div
      role="img"
      aria-label={`${copy.name} ${copy.ranges.map(rangeText).join(', ')}`}
      className="relative mx-1.5 h-8"
    >
      <span className="absolute inset-x-0 top-4 h-3 bg-sunken" />
      {copy.ranges.map((range) =>
        bar(range, colorOf(view, range.history), t('copies.history', { id: range.history })),
      )}
      {copy.gaps.map((gap) => bar(gap, gapStyle, t('copies.gap')))}
      {copy.snapshots.map(({ zxid, file, isValid }) => isValid && mark(zxid, file, snapshotIcon))}
      {copy.damage.map(
        ({ zxid, file, offset }) => zxid !== null && mark(zxid, `${file} ${offset ?? ''}`, damageIcon),
      )}
      {others.map(({ id, commonZxid }) => (
        <span
          key={id}
          title={`${t('copies.divergence')} ${hexId(commonZxid)}`}
          className={classNames('absolute inset-y-0', divergenceStyle)}
          style={{ left: `${axis.after(commonZxid)}%` }}
        />
      ))}
    </div>
  );
}

function Problems({ copy: { unread, damage, gaps } }: { readonly copy: ComparedCopy }) {
  const t = useTranslate();
  return (
    <ul className="mx-1.5 text-xs break-words text-bad">
      {unread.map((reason) => (
        <li key={String(reason)}>
          <ServerText text={reason} />
        </li>
      ))}
      {damage.map(({ file, offset, what }) => (
        <li key={`${file} ${offset}`}>
          {offset === null ? file : t('log.location', { file, offset: String(offset) })}
          {t('common.colon')}
          <ServerText text={what} />
        </li>
      ))}
      {gaps.length > 0 && (
        <li>{`${t('copies.gap')}${t('common.colon')}${gaps.map(rangeText).join(', ')}`}</li>
      )}
    </ul>
  );
}
