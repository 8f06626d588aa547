/** Renders tree rows and maps visible rows to pages of children. */

import { CheckSquare, Clock, Columns2, File, Folder, Hourglass, Package, Pencil, Unplug } from 'lucide-react';
import { memo } from 'react';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import { escapeControls } from '#base/command-text.ts';
import { parentPath } from '#base/path.ts';
import { decodePercent } from '#base/percent-encoding.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { sidePanePaths } from '#renderer/store/selection.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import type { TreeState } from '#renderer/store/tree.ts';
import { rowAt, type TreeLayout, type TreeRow } from '#renderer/store/tree-layout.ts';
import { needsPage, pageSize } from '#renderer/store/tree-pages.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import type { TreeItem } from '#renderer/ui/tree-item.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { DifferenceMark, nameClass } from '../past/difference-mark.tsx';

export interface PageRef {
  readonly path: string;
  readonly page: number;
}

type ZnodeRow = Extract<TreeRow, { readonly kind: 'znode' }>;

/** The distinct pages that contain rows `first` to `last`, inclusive. */
export function pagesIn(
  tree: TreeState,
  layout: TreeLayout,
  { first, last }: { readonly first: number; readonly last: number },
): readonly PageRef[] {
  const pages = new Map<string, PageRef>();
  for (let row = first; row <= last; row += 1) {
    const pageRef = pageOfRow(rowAt(tree, layout, row), tree);
    if (pageRef !== null) pages.set(`${pageRef.page} ${pageRef.path}`, pageRef);
  }
  return [...pages.values()];
}

export function pagesToLoad(tree: TreeState, pages: readonly PageRef[]): readonly PageRef[] {
  return pages.filter(({ path, page }) => needsPage(tree.directories.get(path), page));
}

function pageOfRow(row: TreeRow | null, tree: TreeState): PageRef | null {
  if (row === null) return null;
  switch (row.kind) {
    case 'znode':
      return row.path === '/'
        ? null
        : { path: parentPath(row.path), page: Math.floor((row.position - 1) / pageSize) };
    case 'unloaded':
      return { path: row.parent, page: row.page };
    case 'pending':
      return tree.expanded.has(row.parent) ? { path: row.parent, page: 0 } : null;
  }
}

export function toTreeItem(row: TreeRow | null, tree: TreeState, selected: string): TreeItem | null {
  if (row === null) return null;
  if (row.kind !== 'znode') {
    const position = row.kind === 'unloaded' ? row.position : 1;
    return {
      key: `${row.parent} ${row.kind} ${position}`,
      level: row.level,
      position,
      siblings: row.kind === 'unloaded' ? row.siblings : 1,
      expanded: null,
      selected: false,
      chosen: false,
      content: <Placeholder failed={row.failure !== null} />,
    };
  }
  const isLeaf =
    row.path !== '/' && row.stat !== null && row.stat.numChildren === 0 && row.difference?.isBelow !== true;
  const isChecked = tree.selected.has(row.path);
  return {
    key: row.path,
    level: row.level,
    position: row.position,
    siblings: row.siblings,
    expanded: isLeaf && !row.expanded ? null : row.expanded,
    selected: row.path === selected,
    chosen: isChecked,
    content: <ZnodeLabel row={row} isLeaf={isLeaf} isChecked={isChecked} order={tree.order} />,
  };
}

function Placeholder({ failed }: { readonly failed: boolean }) {
  const t = useTranslate();
  return (
    <span className={failed ? 'truncate text-xs text-bad' : 'truncate text-xs text-ink-3'}>
      {failed ? t('znodes.childrenFailed') : t('znodes.unloaded')}
    </span>
  );
}

const kinds = {
  persistent: { icon: null, label: null },
  ephemeral: { icon: Hourglass, label: 'znodes.ephemeral' },
  container: { icon: Package, label: 'create.container' },
  ttl: { icon: Clock, label: 'create.ttl' },
} as const satisfies Readonly<Record<ZnodeLifetime['kind'], { icon: unknown; label: LabelKey | null }>>;

interface LabelProps {
  readonly row: ZnodeRow;
  readonly isLeaf: boolean;
  readonly isChecked: boolean;
  readonly order: TreeState['order'];
}

/** Row objects are recreated on every scroll, so compare their fields to avoid re-rendering. */
function isSameLabel(previous: LabelProps, next: LabelProps): boolean {
  const a = previous.row;
  const b = next.row;
  const isSameRow = a.path === b.path && a.stat === b.stat && a.nature === b.nature && a.mark === b.mark;
  return (
    isSameRow &&
    a.difference === b.difference &&
    previous.isLeaf === next.isLeaf &&
    previous.isChecked === next.isChecked &&
    previous.order === next.order
  );
}

const ZnodeLabel = memo(function ZnodeLabel(props: LabelProps) {
  const { row, isLeaf, isChecked } = props;
  const t = useTranslate();
  const edited = useSelect((state) => state.drafts.has(row.path));
  const isInOtherPane = useSelect(({ selection }) => sidePanePaths(selection).includes(row.path));
  const kind = row.nature?.kind ?? (isEphemeral(row) ? 'ephemeral' : 'persistent');
  const { icon, label } = kinds[kind];
  const Icon = icon ?? (isLeaf ? File : Folder);
  const title = label === null ? undefined : t(label);
  return (
    <>
      {isChecked ? (
        <CheckSquare size="0.875rem" className="shrink-0 text-accent" aria-hidden />
      ) : (
        <span title={title} className="shrink-0">
          <Icon size="0.875rem" className={kind === 'ephemeral' ? 'text-warn' : 'text-ink-3'} aria-hidden />
        </span>
      )}
      <span className={classNames('truncate', nameClass(row.difference))}>
        {escapeControls(decodePercent(row.name))}
      </span>
      {row.difference !== undefined && <DifferenceMark difference={row.difference} />}
      {title !== undefined && <span className="sr-only">{title}</span>}
      {isInOtherPane && (
        <Columns2
          size="0.75rem"
          className="shrink-0 text-accent"
          role="img"
          aria-label={t('panes.inOtherPane')}
        />
      )}
      {row.mark !== null && <ChangeDot mark={row.mark} />}
      {(row.nature?.owner === 'silent' || row.nature?.owner === 'gone') && (
        <Unplug
          size="0.75rem"
          className="shrink-0 text-bad"
          role="img"
          aria-label={t(row.nature.owner === 'gone' ? 'tree.ownerGone' : 'tree.ownerUnresponsive')}
        />
      )}
      {edited && (
        <Pencil size="0.75rem" className="shrink-0 text-warn" role="img" aria-label={t('znodes.unsaved')} />
      )}
      <RowDetail row={row} order={props.order} />
    </>
  );
}, isSameLabel);

function isEphemeral({ stat }: ZnodeRow): boolean {
  return stat !== null && stat.ephemeralOwner !== '0';
}

/** Filled for a new znode, hollow for a changed one. */
function ChangeDot({ mark }: { readonly mark: NonNullable<ZnodeRow['mark']> }) {
  const t = useTranslate();
  return (
    <span
      role="img"
      aria-label={t(mark === 'new' ? 'tree.isNew' : 'tree.isChanged')}
      title={t(mark === 'new' ? 'tree.isNew' : 'tree.isChanged')}
      className={
        mark === 'new'
          ? 'size-1.5 shrink-0 rounded-full bg-accent'
          : 'size-1.5 shrink-0 rounded-full border border-accent'
      }
    />
  );
}

/** Shows the sort key, or the child count when sorting by name. */
function RowDetail({ row, order }: { readonly row: ZnodeRow; readonly order: TreeState['order'] }) {
  const t = useTranslate();
  const { count, bytes, clock } = useFormats();
  const { stat } = row;
  if (stat === null) return null;
  if (order === 'changed')
    return <span className="ml-auto pl-2 text-xs text-ink-3">{clock(stat.mtimeMs).slice(0, 8)}</span>;
  if (order === 'size')
    return <span className="ml-auto pl-2 text-xs text-ink-3">{bytes(stat.dataLength)}</span>;
  if (stat.numChildren === 0) return null;
  return (
    <span className="ml-auto pl-2 text-xs text-ink-3">
      <span aria-hidden>{count(stat.numChildren)}</span>
      <span className="sr-only">{t('znodes.children', { count: stat.numChildren })}</span>
    </span>
  );
}
