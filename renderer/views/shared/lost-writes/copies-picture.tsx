/** What each member and the newest backup still hold, on one axis of the acknowledged writes. */

import type { Decision, RemainingCopy } from '#api/recovery/next-step.ts';
import { escapeControls } from '#base/command-text.ts';
import { nameOf } from '#base/path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useFormats } from '../text/use-formats.ts';

/** Up to this number, each write is a cell of its own. */
const cellsMax = 24;
const labelsMax = 8;
const rowStyle = 'col-span-full grid grid-cols-subgrid items-center';

export function CopiesPicture({ decision: { copies, choices } }: { readonly decision: Decision }) {
  const t = useTranslate();
  const { time } = useFormats();
  // The axis shows the writes that any copy lacks. All earlier ones are one block.
  const total = Math.max(0, ...copies.map(({ lacks }) => lacks?.count ?? 0));
  const describe = ({ lacks, state }: RemainingCopy) => {
    if (lacks === null) return t(state === 'missing' ? 'decision.missing' : 'decision.damaged');
    const { count, doubt } = lacks;
    if (count === 0) return t(doubt === null ? 'decision.lacksNone' : 'decision.lacksUnknown');
    return t(doubt === null ? 'decision.lacks' : 'decision.lacksAtLeast', { count });
  };
  return (
    <dl
      aria-label={t('decision.copies')}
      className="grid grid-cols-[auto_minmax(6rem,1fr)_auto] gap-x-3 gap-y-1"
    >
      <div className={classNames(rowStyle, 'border-b border-line pb-1 text-ink-2')}>
        <dt>{t('decision.acknowledged')}</dt>
        <Bar
          total={total}
          lacks={0}
          color="bg-sunken"
          labels={[t('decision.earlier'), ...namesOf(choices, total)]}
        />
        <dd>{t('decision.order')}</dd>
      </div>
      {copies.map((copy) => (
        <div key={copy.member ?? 'backup'} className={rowStyle}>
          <dt className="font-medium">
            {copy.backup === null
              ? t('decision.member', { member: copy.member ?? 0 })
              : t('decision.backup', { time: time(copy.backup.takenAtMs) })}
          </dt>
          {copy.lacks === null ? (
            <dd aria-hidden className="h-4.5 rounded-sm border border-dashed border-line-strong" />
          ) : (
            <Bar total={total} lacks={copy.lacks.count} color="bg-accent" />
          )}
          <dd className={classNames(copy.lacks?.count !== 0 && 'font-medium text-bad')}>{describe(copy)}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The name of the znode of each write on the axis, if there is room for them. */
function namesOf(choices: Decision['choices'], total: number): readonly string[] {
  const { operations = [] } = choices.find(({ lostWrites }) => lostWrites?.count === total)?.lostWrites ?? {};
  if (total > labelsMax) return [];
  const inOrder = operations.toSorted((a, b) => Number(a.zxid) - Number(b.zxid));
  return [...new Map(inOrder.map(({ zxid, path }) => [zxid, escapeControls(nameOf(path))])).values()];
}

function Bar(props: {
  readonly total: number;
  readonly lacks: number;
  readonly color: string;
  readonly labels?: readonly string[];
}) {
  const { total, lacks, color, labels = [] } = props;
  const held = total - lacks;
  const cells =
    total <= cellsMax
      ? Array.from({ length: total }, (_, from) => ({ from, size: 1 }))
      : [
          { from: 0, size: held },
          { from: held, size: lacks },
        ].filter(({ size }) => size > 0);
  return (
    <dd
      aria-hidden
      className="flex h-4.5 gap-0.5 text-center text-xs *:basis-0 *:truncate *:rounded-sm *:border"
    >
      <span className={classNames('border-transparent', color)} style={{ flexGrow: Math.max(1, total / 2) }}>
        {labels[0]}
      </span>
      {cells.map(({ from, size }) => (
        <span
          key={from}
          className={classNames(
            'min-w-1',
            from < held ? `${color} border-transparent` : 'border-dashed border-bad bg-bad-soft',
          )}
          style={{ flexGrow: size }}
        >
          {labels[from + 1]}
        </span>
      ))}
    </dd>
  );
}
