/** The requests in groups, the largest first. A group opens as the list of its rows. */

import type { GroupField, RequestFilter, RequestGroup } from '#api/traffic/requests.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { RequestsRoute } from '#renderer/store/clients-route.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ClientLink, clientKey } from '../../shared/client-display/client-link.tsx';
import { OperationText, PathText, ResultText } from '../../shared/client-display/request-cells.tsx';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { GapText } from './gap-text.tsx';
import { ListFooter, type Pause } from './list-footer.tsx';

const groupsMax = 200;
const pollMs = 2_000;

export function GroupList(props: {
  readonly route: RequestsRoute;
  readonly filter: RequestFilter;
  readonly pause: Pause;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { navigate } = useOperations();
  const { route, filter, pause } = props;
  const input = { ...filter, by: [...route.by], count: groupsMax };
  const { query } = usePolledQuery('request.groups', input, { everyMs: pollMs, isPaused: pause.isPaused });
  const { groups = [], total = 0, gaps = [] } = query.last?.value ?? {};
  const columns = [...useFieldColumns(route.by), ...useFigureColumns(route.by)];
  const gap = gaps.findLast(({ toMs }) => toMs === null) ?? gaps.at(-1);
  const showRows = ({ client, path, operation, result }: Partial<RequestGroup>) =>
    navigate({
      ...route,
      by: [],
      client: client ? clientKey(client) : route.client,
      path: path ?? route.path,
      operation: operation ?? route.operation,
      result: result ?? route.result,
    });
  return (
    <>
      {query.kind === 'failed' && (
        <Banner tone="warn">
          <FailureText failure={query.failure} />
        </Banner>
      )}
      {gap !== undefined && (
        <p className="shrink-0 truncate bg-warn-soft px-3 py-0.5 text-xs text-warn">
          <GapText gap={gap} /> {gaps.length > 1 && t('requests.moreGaps', { count: gaps.length - 1 })}
        </p>
      )}
      <DataTable
        label={t('requests.groups')}
        columns={columns}
        rows={groups}
        keyOf={({ client, path, operation, watch, result }) =>
          JSON.stringify([client?.id, path, operation, watch, result])
        }
        sorting={{ column: 'count', descending: true }}
        onOpen={showRows}
        empty={query.last !== null && <Message kind="empty" title={t('requests.none')} />}
      />
      <ListFooter
        pause={pause}
        status={
          total > groups.length
            ? t('requests.largestGroups', { count: groups.length, total })
            : t('requests.groupCount', { count: total })
        }
        exportName="request-groups"
        exportHelp={t('requests.exportGroupsHelp')}
        lines={async () =>
          groups.map((it) => ({
            ...it,
            client: it.client && { ...it.client, name: localize(it.client.name) },
          }))
        }
      >
        <Button onClick={() => showRows({})}>{t('requests.showRows')}</Button>
      </ListFooter>
    </>
  );
}

function useFieldColumns(by: readonly GroupField[]): readonly Column<RequestGroup>[] {
  const t = useTranslate();
  const localize = useLocalize();
  const columns: readonly (Omit<Column<RequestGroup>, 'label'> & { readonly key: GroupField })[] = [
    {
      key: 'client',
      track: 'minmax(9rem,2fr)',
      order: ({ client }) => localize(client?.name ?? ''),
      cell: ({ client }) =>
        client && (
          <span className="text-xs">
            <ClientLink client={client} />
          </span>
        ),
    },
    {
      key: 'operation',
      track: '8.5rem',
      order: ({ operation }) => operation ?? '',
      cell: (group) => <OperationText {...group} />,
    },
    {
      key: 'path',
      track: 'minmax(7rem,4fr)',
      order: ({ path }) => path ?? '',
      cell: ({ path }) => <PathText path={path} />,
    },
    {
      key: 'result',
      track: 'minmax(8.75rem,1fr)',
      order: ({ result }) => result ?? '',
      cell: ({ result }) => <ResultText result={result} />,
    },
  ];
  return columns
    .filter(({ key }) => by.includes(key))
    .map((column) => ({ ...column, label: t(`requests.${column.key}`) }));
}

function useFigureColumns(by: readonly GroupField[]): readonly Column<RequestGroup>[] {
  const t = useTranslate();
  const { count, rate, duration, bytes } = useFormats();
  const figure = (
    key: string,
    [label, track, tableWidthMinRem]: readonly [LabelKey, string, number?],
    [value, format]: readonly [(group: RequestGroup) => number | null, (value: number) => string],
  ): Column<RequestGroup> => ({
    key,
    label: t(label),
    track,
    align: 'end',
    tableWidthMinRem,
    order: (group) => value(group) ?? -1,
    cell(group) {
      const known = value(group);
      return <span className="text-xs">{known === null ? '' : format(known)}</span>;
    },
  });
  return [
    figure('count', ['requests.count', '4.75rem'], [(it) => it.count, count]),
    ...(by.includes('result')
      ? []
      : [figure('failures', ['clients.errors', '4.5rem'], [(it) => it.failures, count])]),
    figure('rate', ['requests.rate', '3.75rem'], [(it) => it.perSecond, rate]),
    figure('mean', ['requests.mean', '4.5rem'], [(it) => it.durationMs || null, duration]),
    figure('longest', ['requests.longest', '4.5rem', 56], [(it) => it.durationMaxMs || null, duration]),
    figure('bytes', ['requests.bytes', '4.5rem', 48], [(it) => it.requestBytes + it.replyBytes, bytes]),
  ];
}
