/** The live list of requests, the latest first. It stands still while it is scrolled down, or a row has been opened. */

import { useCallback, useMemo, useState } from 'react';
import type { RequestFilter, RequestRow } from '#api/clients/requests.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { RequestsRoute } from '#renderer/store/clients-route.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ClientLink } from '../../shared/clients/client-link.tsx';
import { OperationText, PathText, ResultText } from '../../shared/clients/request-cells.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { GapText } from './gap-text.tsx';
import { ListFooter, type Pause } from './list-footer.tsx';
import { type RequestLine, requestLines } from './request-lines.ts';
import { useRequestRows } from './use-request-rows.ts';

export function RequestList(props: {
  readonly route: RequestsRoute;
  readonly filter: RequestFilter;
  readonly pause: Pause;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { navigate } = useOperations();
  const { route, filter, pause } = props;
  const { fromMs, toMs, open } = route;
  const [isScrolled, setScrolled] = useState(false);
  const onVisible = useCallback((first: number) => setScrolled(first > 0), []);
  const { page, failure, loadOlder, readAll } = useRequestRows(
    { ...filter, fromMs, toMs },
    { isPaused: pause.isPaused, isScrolled },
  );
  const lines = useMemo(() => (page === undefined ? [] : requestLines(page)), [page]);
  const columns = useColumns().filter(({ key }) => key !== 'client' || !isOfOneClient(route));
  const status = [
    t(page?.hasMore ? 'requests.latestRows' : 'requests.rows', { count: page?.rows.length ?? 0 }),
    isScrolled && !pause.isPaused && t('requests.scrolled'),
    page?.omittedSums && t('requests.omittedSums', { count: page.omittedSums }),
  ];
  async function exportedLines() {
    const all = await readAll();
    return (
      all &&
      requestLines(all)
        .toReversed()
        .map((line) =>
          'row' in line
            ? { ...line.row, client: { ...line.row.client, name: localize(line.row.client.name) } }
            : { gap: { ...line.gap, text: localize(line.gap.text) } },
        )
    );
  }
  return (
    <>
      {failure !== null && (
        <Banner tone="warn">
          <FailureText failure={failure} />
        </Banner>
      )}
      <DataTable
        label={t('requests.title')}
        columns={columns}
        rows={lines}
        part={{ offset: 0, total: lines.length, onVisible }}
        rowHeight={1.5}
        keyOf={({ key }) => key}
        noteOf={(line) => ('gap' in line ? <GapText gap={line.gap} /> : null)}
        selected={open !== null && 'id' in open ? String(open.id) : null}
        onOpen={(line) => {
          if (!('row' in line) || line.row.id === 0) return;
          pause.onPause(true);
          navigate({ ...route, open: { id: line.row.id } });
        }}
        empty={page !== undefined && <Message kind="empty" title={t('requests.none')} />}
      />
      <ListFooter
        pause={pause}
        status={status.filter(Boolean).join(' · ')}
        exportName="requests"
        exportHelp={t('requests.exportHelp')}
        lines={exportedLines}
      >
        {loadOlder !== null && (
          <Button
            onClick={() => {
              pause.onPause(true);
              void loadOlder();
            }}
          >
            {t('requests.older')}
          </Button>
        )}
      </ListFooter>
    </>
  );
}

/** A pid or a name can stand for several clients. */
const isOfOneClient = ({ client }: RequestsRoute) => client !== null && /^(#|0x)/.test(client);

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

/** A row that is not listed says for how many requests it stands. */
function Path({ row }: { readonly row: RequestRow }) {
  const t = useTranslate();
  const { clock, count } = useFormats();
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
