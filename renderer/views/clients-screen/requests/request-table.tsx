/** The table of requests and gaps. It renders only when its lines change, and not with each poll. */

import { memo } from 'react';
import type { RequestRow } from '#api/traffic/requests.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ClientLink } from '../../shared/client-display/client-link.tsx';
import { OperationText, PathText, ResultText } from '../../shared/client-display/request-cells.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { GapText } from './gap-text.tsx';
import type { RequestLine } from './request-lines.ts';

export const RequestTable = memo(function RequestTable(props: {
  /** Undefined until they have arrived. */
  readonly lines: readonly RequestLine[] | undefined;
  readonly showsClient: boolean;
  readonly selected: number | null;
  readonly onVisible: (first: number) => void;
  readonly onOpen: (id: number) => void;
}) {
  const t = useTranslate();
  const { lines = [], selected, onVisible } = props;
  const columns = useColumns().filter(({ key }) => key !== 'client' || props.showsClient);
  return (
    <DataTable
      label={t('requests.title')}
      columns={columns}
      rows={lines}
      part={{ offset: 0, total: lines.length, onVisible }}
      rowHeight={1.5}
      keyOf={({ key }) => key}
      reusesElements
      noteOf={(line) => ('gap' in line ? <GapText gap={line.gap} /> : null)}
      selected={selected === null ? null : String(selected)}
      onOpen={(line) => {
        if ('row' in line && line.row.id !== 0) props.onOpen(line.row.id);
      }}
      empty={props.lines !== undefined && <Message kind="empty" title={t('requests.none')} />}
    />
  );
});

function useColumns(): readonly Column<RequestLine>[] {
  const t = useTranslate();
  const { clock, duration, bytes } = useFormats();
  const figure = (text: string) => <span className="text-xs text-ink-2">{text}</span>;
  const columns: readonly Column<RequestRow>[] = [
    {
      key: 'time',
      label: t('requests.time'),
      track: '6.5rem',
      cell: ({ atMs }) => <span className="font-mono text-xs text-ink-3">{clock(atMs)}</span>,
    },
    {
      key: 'client',
      label: t('requests.client'),
      track: 'minmax(9.5rem,2.75fr)',
      cell: ({ client }) => (
        <span className="text-xs">
          <ClientLink client={client} />
        </span>
      ),
    },
    {
      key: 'member',
      label: t('sessions.member'),
      track: '4rem',
      tableWidthMinRem: 46,
      align: 'end',
      cell: ({ member }) => figure(String(member ?? '')),
    },
    {
      key: 'operation',
      label: t('requests.operation'),
      track: '8.5rem',
      cell: (row) => <OperationText {...row} />,
    },
    { key: 'path', label: t('requests.path'), track: 'minmax(7rem,4fr)', cell: (row) => <Path row={row} /> },
    {
      key: 'result',
      label: t('requests.result'),
      track: 'minmax(7.75rem,1.75fr)',
      cell: (row) => <ResultText result={row.result} />,
    },
    {
      key: 'duration',
      label: t('requests.duration'),
      track: '4.5rem',
      align: 'end',
      cell: ({ durationMs }) => durationMs > 0 && figure(duration(durationMs)),
    },
    {
      key: 'sizes',
      label: t('requests.sizes'),
      track: '6rem',
      align: 'end',
      tableWidthMinRem: 50,
      cell: ({ requestBytes, replyBytes }) => figure(`${bytes(requestBytes)} / ${bytes(replyBytes)}`),
    },
  ];
  return columns.map(({ cell, order: _order, ...column }) => ({
    ...column,
    cell: (line) => 'row' in line && cell(line.row),
  }));
}

/** Shows the path, with the number of requests in a counted row, or the reason why a connection was closed. */
function Path({ row }: { readonly row: RequestRow }) {
  const t = useTranslate();
  const { clock, count } = useFormats();
  const localize = useLocalize();
  if (row.reason !== undefined) {
    const text = localize(row.reason);
    return (
      <span title={text} className="block truncate text-xs text-ink-2">
        {text}
      </span>
    );
  }
  if (row.isListed) return <PathText path={row.path} />;
  return (
    <span className="flex items-center gap-1.5">
      <span
        title={t('requests.countedHelp', { count: row.count, from: clock(row.atMs), to: clock(row.untilMs) })}
        className="shrink-0 rounded bg-accent-soft px-1 text-xs font-medium"
      >
        {t('requests.counted', { total: count(row.count) })}
      </span>
      <PathText path={row.path} />
    </span>
  );
}
