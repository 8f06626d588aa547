/**
 * A virtualized, sortable table (WAI-ARIA grid). The grid holds the focus and uses `aria-activedescendant`,
 * because rows are unmounted when they scroll out of view.
 */
import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown, ArrowUp } from 'lucide-react';
import {
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react';
import { classNames } from './class-names.ts';
import { useRowCursor } from './use-row-cursor.ts';
import { useRowHeight } from './use-row-height.ts';
import { useSize } from './use-size.ts';

export interface Column<Row> {
  readonly key: string;
  readonly label: string;
  /** CSS grid track size, such as `minmax(8rem,1fr)`. */
  readonly track: string;
  /** For numbers, which are first sorted in descending order. */
  readonly align?: 'end';
  /** A narrower table omits the column. */
  readonly tableWidthMinRem?: number | undefined;
  readonly cell: (row: Row) => ReactNode;
  /** Sort key. Omit to make the column unsortable. */
  readonly order?: (row: Row) => string | number;
}

interface Sorting {
  readonly column: string;
  readonly descending: boolean;
}

export interface DataTableProps<Row> {
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  /** For a list that is loaded on demand: `rows` start at `offset`, and `onVisible` receives the indexes to load. */
  readonly part?: {
    readonly offset: number;
    readonly total: number;
    readonly onVisible: (first: number, last: number) => void;
  };
  readonly keyOf: (row: Row) => string;
  /** Keeps the element of each position, which is cheaper if most rows are new in each update. */
  readonly reusesElements?: boolean;
  /** A note replaces the cells of its row, and spans all columns. */
  readonly noteOf?: (row: Row) => ReactNode;
  readonly selected?: string | null;
  readonly onOpen?: (row: Row) => void;
  readonly sorting?: Sorting;
  /** Shown when there are no rows. */
  readonly empty?: ReactNode;
  /** In rem. */
  readonly rowHeight?: number;
}

export function DataTable<Row>(props: DataTableProps<Row>) {
  const id = useId();
  const scroller = useRef<HTMLDivElement>(null);
  const rowHeight = useRowHeight(props.rowHeight ?? 1.75);
  const [sorting, setSorting] = useState<Sorting | null>(props.sorting ?? null);
  const rows = useMemo(
    () => sorted(props.rows, props.columns, sorting),
    [props.rows, props.columns, sorting],
  );
  const { offset = 0, total = rows.length, onVisible } = props.part ?? {};
  const virtual = useVisibleRows(total, { scroller, rowHeight, onVisible });
  const columns = useFittingColumns(props.columns, scroller);
  const tracks = { gridTemplateColumns: columns.map(({ track }) => track).join(' ') };

  const cursor = useRowCursor(total, virtual);
  const { active } = cursor;

  function handleKeyDown(event: KeyboardEvent): void {
    if (event.target !== event.currentTarget) return;
    const current = rows[active - offset];
    cursor.press(event, { Enter: () => current !== undefined && props.onOpen?.(current) });
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: virtualized rows cannot use table layout.
    <div
      ref={scroller}
      role="grid"
      aria-label={props.label}
      aria-rowcount={total + 1}
      aria-colcount={columns.length}
      {...(active - offset in rows ? { 'aria-activedescendant': `${id}-${active}` } : {})}
      tabIndex={0}
      onKeyDown={handleKeyDown}
      className="group min-h-0 grow overflow-auto -outline-offset-2"
    >
      <Headings columns={columns} tracks={tracks} sorting={sorting} onSort={setSorting} />
      {total === 0 && props.empty}
      <div className="relative min-w-fit" style={{ height: virtual.getTotalSize() }}>
        {virtual.getVirtualItems().map(({ index, start }) => {
          const row = rows[index - offset];
          if (row === undefined) return null;
          const key = props.keyOf(row);
          return (
            <TableRow
              key={props.reusesElements ? index : key}
              id={`${id}-${index}`}
              row={row}
              columns={columns}
              note={props.noteOf?.(row) ?? null}
              number={index + 2}
              selected={key === props.selected}
              active={index === active}
              style={{ ...tracks, top: start, height: rowHeight }}
              onOpen={
                props.onOpen &&
                (() => {
                  cursor.set(index);
                  props.onOpen?.(row);
                })
              }
            />
          );
        })}
      </div>
    </div>
  );
}

function useFittingColumns<Row>(columns: readonly Column<Row>[], table: RefObject<HTMLElement | null>) {
  const widthRem = useSize(table).width / useRowHeight(1);
  return columns.filter(({ tableWidthMinRem = 0 }) => tableWidthMinRem <= widthRem);
}

function useVisibleRows(
  count: number,
  {
    scroller,
    rowHeight,
    onVisible,
  }: {
    readonly scroller: RefObject<HTMLElement | null>;
    readonly rowHeight: number;
    readonly onVisible: ((first: number, last: number) => void) | undefined;
  },
) {
  const virtual = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: 8,
  });
  const items = virtual.getVirtualItems();
  const [first, last] = [items[0]?.index ?? 0, items.at(-1)?.index ?? 0];
  useEffect(() => {
    onVisible?.(first, last);
  }, [first, last, onVisible]);
  return virtual;
}

function TableRow<Row>(props: {
  readonly id: string;
  readonly row: Row;
  readonly columns: readonly Column<Row>[];
  readonly note: ReactNode;
  /** 1-based, counting the header row. */
  readonly number: number;
  readonly selected: boolean;
  readonly active: boolean;
  readonly style: CSSProperties;
  readonly onOpen: (() => void) | undefined;
}) {
  const { note } = props;
  const cells: readonly Omit<Column<Row>, 'label' | 'track'>[] =
    note === null ? props.columns : [{ key: 'note', cell: () => note }];
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the grid uses aria-activedescendant.
    // biome-ignore lint/a11y/useKeyWithClickEvents: the grid handles keyboard input.
    // biome-ignore lint/a11y/useSemanticElements: part of a virtualized grid.
    <div
      id={props.id}
      role="row"
      aria-rowindex={props.number}
      aria-selected={props.selected}
      onClick={props.onOpen}
      className={classNames(
        'absolute inset-x-0 grid min-w-fit items-center border-b border-line px-3',
        props.selected ? 'bg-accent-soft' : note === null ? 'hover:bg-hover' : 'bg-warn-soft',
        props.onOpen !== undefined && 'cursor-pointer',
        props.active &&
          'group-focus-visible:outline-2 group-focus-visible:-outline-offset-2 group-focus-visible:outline-accent',
      )}
      style={props.style}
    >
      {cells.map(({ key, align, cell }) => (
        // biome-ignore lint/a11y/useFocusableInteractive: the grid itself has the focus.
        // biome-ignore lint/a11y/useSemanticElements: part of a virtualized grid.
        <div
          key={key}
          role="gridcell"
          aria-colspan={note === null ? undefined : props.columns.length}
          className={classNames(
            'truncate pr-4 last:pr-0',
            align === 'end' && 'text-right',
            note !== null && 'col-span-full',
          )}
        >
          {cell(props.row)}
        </div>
      ))}
    </div>
  );
}

function Headings<Row>(props: {
  readonly columns: readonly Column<Row>[];
  readonly tracks: { readonly gridTemplateColumns: string };
  readonly sorting: Sorting | null;
  readonly onSort: (sorting: Sorting) => void;
}) {
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: its buttons take the focus.
    // biome-ignore lint/a11y/useSemanticElements: part of a virtualized grid.
    <div
      role="row"
      aria-rowindex={1}
      className="sticky top-0 z-10 grid h-7 min-w-fit items-center border-b border-line bg-surface px-3 text-xs font-medium text-ink-3"
      style={props.tracks}
    >
      {props.columns.map(({ key, label, align, order }) => {
        const descending = props.sorting?.column === key ? props.sorting.descending : null;
        const Arrow = descending === true ? ArrowDown : ArrowUp;
        return (
          // biome-ignore lint/a11y/useFocusableInteractive: the button in it takes the focus.
          // biome-ignore lint/a11y/useSemanticElements: part of a virtualized grid.
          <div
            key={key}
            role="columnheader"
            aria-sort={descending === null ? 'none' : descending ? 'descending' : 'ascending'}
            className={classNames('truncate pr-4 last:pr-0', align === 'end' && 'text-right')}
          >
            {order === undefined ? (
              label
            ) : (
              <button
                type="button"
                className="inline-flex items-center gap-1 rounded hover:text-ink"
                onClick={() =>
                  props.onSort({
                    column: key,
                    descending: descending === null ? align === 'end' : !descending,
                  })
                }
              >
                {label}
                {descending !== null && <Arrow size="0.75rem" aria-hidden />}
              </button>
            )}
          </div>
        );
      })}
    </div>
  );
}

function sorted<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  sorting: Sorting | null,
): readonly Row[] {
  const order = columns.find(({ key }) => key === sorting?.column)?.order;
  if (order === undefined || sorting === null) return rows;
  const sign = sorting.descending ? -1 : 1;
  const keyed = rows.map((row) => ({ row, key: order(row) }));
  return keyed.sort((a, b) => sign * (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)).map(({ row }) => row);
}
