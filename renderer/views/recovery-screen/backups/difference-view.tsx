/** A tree diff: counts by change type, the changed znodes, and the value diff of the selected znode. */

import { Equal, type LucideIcon, Minus, Pencil, Plus, SkipForward } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { TreeDifference, TreeSource } from '#api/recovery/backups.ts';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Tag, type Tone } from '#renderer/ui/tag.tsx';
import { TreeView } from '#renderer/ui/tree-view.tsx';
import { DifferenceWarnings } from '../../shared/text/tree-warnings.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { type DifferenceRow, differenceRows } from './difference-rows.ts';
import { ZnodeDifference } from './znode-difference.tsx';

type ChangeType = NonNullable<DifferenceRow['what']>;

const styles = {
  added: { icon: Plus, color: 'text-ok', tone: 'ok', count: 'backups.added' },
  changed: { icon: Pencil, color: 'text-warn', tone: 'warn', count: 'backups.changed' },
  removed: { icon: Minus, color: 'text-bad', tone: 'bad', count: 'backups.removed' },
  kept: { icon: Equal, color: 'text-ink-3', tone: 'idle', count: 'backups.kept' },
  skipped: { icon: SkipForward, color: 'text-ink-3', tone: 'idle', count: 'backups.skipped' },
} as const satisfies Record<
  ChangeType,
  { readonly icon: LucideIcon; readonly color: string; readonly tone: Tone; readonly count: string }
>;
const kinds = Object.keys(styles) as ChangeType[];

export function DifferenceView(props: {
  readonly difference: TreeDifference;
  readonly from: TreeSource;
  readonly to: TreeSource;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const { difference } = props;
  const [collapsed, setCollapsed] = useState<ReadonlySet<string>>(new Set());
  const [selected, select] = useState<string | null>(null);
  const rows = useMemo(() => differenceRows(difference.listed, collapsed), [difference, collapsed]);
  const total = kinds.reduce((sum, kind) => sum + difference[kind], 0);
  const unlistedCount = total - difference.listed.length;

  function toggle(row: number): void {
    const path = rows[row]?.path ?? '/';
    setCollapsed((before) => {
      const next = new Set(before);
      if (!next.delete(path)) next.add(path);
      return next;
    });
  }

  return (
    <div className="flex min-w-0 flex-col gap-2">
      <DifferenceCounts difference={difference} />
      {rows.length > 0 && (
        <div className="flex h-56 flex-col rounded-md border border-line">
          <TreeView
            label={t('backups.differences')}
            count={rows.length}
            itemAt={(row) => toTreeItem(rows[row], selected)}
            revealed={null}
            onToggle={toggle}
            onSelect={(row) => select(rows[row]?.path ?? null)}
            parentOf={(row) => parentRow(rows, row)}
            onRange={noop}
          />
        </div>
      )}
      {unlistedCount > 0 && (
        <p className="text-xs text-ink-3">{t('backups.moreDifferences', { count: count(unlistedCount) })}</p>
      )}
      {selected !== null && <ZnodeDifference path={selected} from={props.from} to={props.to} />}
    </div>
  );
}

const noop = (): void => undefined;

function toTreeItem(row: DifferenceRow | undefined, selected: string | null) {
  if (row === undefined) return null;
  const { path, level, position, siblings, expanded } = row;
  const content = <RowLabel row={row} />;
  return { key: path, level, position, siblings, expanded, selected: path === selected, content };
}

function parentRow(rows: readonly DifferenceRow[], row: number): number | null {
  const level = rows[row]?.level ?? 1;
  for (let index = row - 1; index >= 0; index -= 1) if ((rows[index]?.level ?? 1) < level) return index;
  return null;
}

const changeLabels = {
  added: 'backups.change.added',
  changed: 'backups.change.changed',
  removed: 'backups.change.removed',
  kept: 'backups.change.kept',
  skipped: 'backups.change.skipped',
} as const satisfies Record<ChangeType, LabelKey>;

function RowLabel({ row: { name, what } }: { readonly row: DifferenceRow }) {
  const t = useTranslate();
  if (what === null)
    return <span className="truncate font-mono text-xs text-ink-3">{escapeControls(name)}</span>;
  const { icon: Icon, color } = styles[what];
  return (
    <span className="flex min-w-0 items-center gap-1.5">
      <Icon size="0.75rem" aria-label={t(changeLabels[what])} className={`shrink-0 ${color}`} />
      <span className="truncate font-mono text-xs">{escapeControls(name)}</span>
    </span>
  );
}

export function DifferenceCounts({ difference }: { readonly difference: TreeDifference }) {
  const t = useTranslate();
  const shown = kinds.filter((kind) => difference[kind] > 0);
  return (
    <p className="flex flex-wrap items-center gap-1.5">
      {shown.map((kind) => {
        const { icon: Icon, tone, count } = styles[kind];
        return (
          <Tag key={kind} tone={tone} icon={<Icon size="0.75rem" aria-hidden />}>
            {t(count, { count: difference[kind] })}
          </Tag>
        );
      })}
      <span className="text-xs text-ink-3">
        {shown.length === 0 ? t('backups.noDifference') : t('backups.same', { count: difference.unchanged })}
      </span>
      <DifferenceWarnings difference={difference} />
    </p>
  );
}
