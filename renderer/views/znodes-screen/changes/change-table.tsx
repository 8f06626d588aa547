/** The table of changes, for the history of a tree and for a watch on a connection. Its cells are those of the requests. */
import type { ReactNode } from 'react';
import type { TreeChange, ValueExcerpt } from '#api/tree/tree-history.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { ClientLink } from '../../shared/client-display/client-link.tsx';
import { OperationText, PathText } from '../../shared/client-display/request-cells.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

/** A watch does not see the client, and may not know the earlier value. */
export interface ChangeRow
  extends Pick<TreeChange, 'kind' | 'path' | 'atMs' | 'after'>,
    Partial<Pick<TreeChange, 'before' | 'session' | 'client' | 'operation'>> {
  readonly key: string;
  /** It was noticed at `atMs`, and happened earlier. */
  readonly isLate?: boolean;
  /** It follows the moment that the screen shows. */
  readonly isAhead?: boolean;
}

export type ChangeLine<Row> = Row | { readonly key: string; readonly note: ReactNode };

export const kindLabels = {
  created: 'history.created',
  data: 'history.data',
  acl: 'history.acl',
  deleted: 'history.deleted',
} as const;

/** The name of another transaction explains the change. */
const plainOperations: ReadonlySet<string> = new Set(['create', 'setData', 'setAcl', 'delete']);

export function ChangeTable<Row extends ChangeRow>(props: {
  readonly lines: readonly ChangeLine<Row>[];
  readonly showsClient: boolean;
  readonly selected: string | null;
  readonly onChoose: (row: Row) => void;
  readonly empty: ReactNode;
}) {
  const t = useTranslate();
  const columns = useColumns()
    .filter(({ key }) => key !== 'client' || props.showsClient)
    .map(({ cell, order: _order, ...column }) => ({
      ...column,
      cell: (line: ChangeLine<Row>) => !('note' in line) && cell(line),
    }));
  return (
    <DataTable<ChangeLine<Row>>
      label={t('watch.title')}
      columns={columns}
      rows={props.lines}
      rowHeight={1.5}
      keyOf={({ key }) => key}
      noteOf={(line) => ('note' in line ? line.note : null)}
      selected={props.selected}
      onOpen={(line) => {
        if (!('note' in line)) props.onChoose(line);
      }}
      empty={<p className="px-3 py-2 text-ink-2">{props.empty}</p>}
    />
  );
}

function useColumns(): readonly Column<ChangeRow>[] {
  const t = useTranslate();
  const { clock, dateTime, bytes } = useFormats();
  const excerpt = (value: ValueExcerpt | null | undefined) => {
    if (value === null || value === undefined) return value === null ? '–' : '?';
    return value.text === null
      ? bytes(value.sizeBytes)
      : escapeControls(value.text.replace(/\s+/g, ' ')) || '""';
  };
  return [
    {
      key: 'time',
      label: t('requests.time'),
      track: '6.5rem',
      cell: ({ atMs, isLate, isAhead }) => (
        <span
          title={isLate ? t('watch.late') : dateTime(atMs)}
          className={classNames('font-mono text-xs', isAhead ? 'text-warn' : 'text-ink-3')}
        >
          {isLate && '≤'}
          {clock(atMs)}
        </span>
      ),
    },
    {
      key: 'client',
      label: t('requests.client'),
      track: 'minmax(6rem,2.5fr)',
      cell: ({ client, session }) => (
        <span className="text-xs">
          {session ? (
            <ClientLink client={client ?? { session, name: hexId(session) }} />
          ) : (
            t('history.ensemble')
          )}
        </span>
      ),
    },
    {
      key: 'operation',
      label: t('requests.operation'),
      track: 'minmax(5.5rem,1.75fr)',
      cell: ({ kind, operation = 'create' }) => (
        <OperationText
          operation={`${t(kindLabels[kind])}${plainOperations.has(operation) ? '' : ` · ${operation}`}`}
          watch={null}
        />
      ),
    },
    {
      key: 'path',
      label: t('requests.path'),
      track: 'minmax(6rem,3fr)',
      cell: ({ path }) => <PathText path={path} />,
    },
    {
      key: 'value',
      label: t('changes.values'),
      track: 'minmax(6rem,3fr)',
      tableWidthMinRem: 32,
      cell({ kind, before, after }) {
        const text = kind === 'acl' ? '' : `${excerpt(before)} → ${excerpt(after)}`;
        return (
          <span title={text} className="font-mono text-xs text-ink-2">
            {text}
          </span>
        );
      },
    },
  ];
}
