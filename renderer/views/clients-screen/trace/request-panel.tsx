/** The details of one request below the list. A write also has its trace and its values. */

import { X } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import type { RequestRow, WriteTrace } from '#api/traffic/requests.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { isWriteOperation } from '#base/request-kinds.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { allRequests, type RequestsRoute } from '#renderer/store/clients-route.ts';
import { IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { ClientLink } from '../../shared/client-display/client-link.tsx';
import { OperationText, ResultText } from '../../shared/client-display/request-cells.tsx';
import { ZnodeLink } from '../../shared/client-display/znode-link.tsx';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { TimeLink } from '../../shared/moments/moment-links.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { MultiParts } from './multi-parts.tsx';
import { TraceChart } from './trace-chart.tsx';

const WriteValues = lazy(async () => ({ default: (await import('./write-values.tsx')).WriteValues }));

type Opened = NonNullable<RequestsRoute['open']>;

export function RequestPanel({ open, onClose }: { readonly open: Opened; readonly onClose: () => void }) {
  const t = useTranslate();
  const { row, trace, failure, isMissing } = useRequest(open);
  const title = t(trace === undefined ? 'trace.request' : 'trace.title');
  return (
    <aside
      aria-label={title}
      className={classNames(
        'flex shrink-0 flex-col border-t border-line-strong',
        trace === undefined ? 'max-h-1/2' : 'h-[55%] max-h-76',
      )}
    >
      <header className="flex min-h-9 shrink-0 items-center gap-x-3 px-3">
        <h3 className="shrink-0 text-sm font-semibold">{title}</h3>
        <p className="flex min-w-0 grow flex-wrap items-baseline gap-x-3 text-xs">
          {row !== undefined && (
            <>
              <OperationText {...row} />
              {row.path !== null && <Path path={row.path} isPattern={!row.isListed} />}
              <ResultText result={row.result} />
              <ClientLink client={row.client} />
            </>
          )}
        </p>
        <IconButton label={t('trace.close')} onClick={onClose}>
          <X size="1rem" aria-hidden />
        </IconButton>
      </header>
      {row === undefined ? (
        <div className="px-3 pb-3 text-ink-2">
          {failure !== null ? (
            <FailureText failure={failure} />
          ) : (
            t(isMissing ? 'trace.dropped' : 'app.loading')
          )}
        </div>
      ) : (
        <Details title={title} row={row} trace={trace} />
      )}
    </aside>
  );
}

/** A slow member or watcher can add to a trace later. The last response stays after its row has been dropped. */
function useRequest(open: Opened) {
  const { client, path, operation, result, fromMs, toMs } = allRequests;
  const id = 'id' in open ? open.id : null;
  const listed = useQuery(
    'request.list',
    {
      client,
      path,
      operation,
      result,
      withConsole: true,
      fromMs,
      toMs,
      after: (id ?? 0) - 1,
      before: null,
      count: 1,
    },
    { isEnabled: id !== null },
  ).query;
  const row = listed.last?.value.rows.find((it) => it.id === id);
  const isWrite = id === null || (row?.isListed === true && isWriteOperation(row.operation));
  const traced = usePolledQuery('request.trace', open, { everyMs: 2_000, isEnabled: isWrite }).query;
  const trace = isWrite ? traced.last?.value : undefined;
  const failed = [listed, traced].find((query) => query.kind === 'failed');
  return {
    row: trace?.write ?? row,
    trace,
    failure: failed?.failure ?? null,
    isMissing: listed.kind === 'answered',
  };
}

function Path({ path, isPattern }: { readonly path: string; readonly isPattern: boolean }) {
  return isPattern ? (
    <span className="font-mono break-all">{escapeControls(path)}</span>
  ) : (
    <ZnodeLink path={path} />
  );
}

function Details(props: {
  readonly title: string;
  readonly row: RequestRow;
  readonly trace: WriteTrace | undefined;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { row, trace } = props;
  const [part, setPart] = useState<number | null>(null);
  const zxid = trace !== undefined && row.result === 'ok' ? row.zxid : undefined;
  const shown = part ?? row.parts?.findIndex(({ operation }) => isWriteOperation(operation)) ?? 0;
  const path = row.parts?.[shown]?.path ?? row.path;
  return (
    <div className="flex min-h-0 grow">
      <ScrollRegion
        label={props.title}
        className="flex min-w-0 grow flex-col gap-2 overflow-y-auto px-3 pb-3 *:shrink-0"
      >
        <Facts row={row} />
        {zxid === undefined && (
          <p className="text-xs">
            <TimeLink atMs={row.atMs} path={row.path ?? '/'}>
              {t('past.treeAt')}
            </TimeLink>
          </p>
        )}
        {trace !== undefined && <TraceChart trace={trace} />}
        {trace?.notes.map((note) => (
          <p key={String(note)} className="text-xs text-ink-2">
            {localize(note)}
          </p>
        ))}
        {row.parts !== undefined && (
          <MultiParts row={row} shown={zxid === undefined ? null : shown} onShow={setPart} />
        )}
      </ScrollRegion>
      {zxid !== undefined && path !== null && (
        <section className="flex w-72 shrink-0 flex-col gap-1.5 border-l border-line px-3 pb-3 min-[80rem]:w-80">
          <h4 className="text-xs font-semibold text-ink-2">{t('trace.values')}</h4>
          <Suspense>
            <WriteValues key={path} path={path} zxid={zxid} />
          </Suspense>
        </section>
      )}
    </div>
  );
}

function Facts({ row }: { readonly row: RequestRow }) {
  const t = useTranslate();
  const { clock, duration, bytes } = useFormats();
  const localize = useLocalize();
  const facts = [
    row.isListed
      ? clock(row.atMs)
      : t('requests.countedHelp', { count: row.count, from: clock(row.atMs), to: clock(row.untilMs) }),
    row.detail !== undefined && escapeControls(row.detail),
    row.reason !== undefined && localize(row.reason),
    row.member !== null && t('common.member', { id: row.member }),
    row.durationMs > 0 && duration(row.durationMs),
    t('trace.sizes', { request: bytes(row.requestBytes), reply: bytes(row.replyBytes) }),
    row.zxid !== undefined && `zxid ${hexId(row.zxid)}`,
    row.xid !== undefined && `xid ${row.xid}`,
    row.session !== null && t('sessions.session', { id: hexId(row.session) }),
    row.address,
  ];
  return <p className="text-xs text-ink-2">{facts.filter(Boolean).join(' · ')}</p>;
}
