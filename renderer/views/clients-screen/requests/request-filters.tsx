/** The filters and the grouping of the requests. They are kept in the route. */

import { X } from 'lucide-react';
import { type GroupField, groupFields } from '#api/traffic/requests.ts';
import { escapeControls } from '#base/command-text.ts';
import { operationNames, resultName } from '#base/request-kinds.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { RequestsRoute } from '#renderer/store/clients-route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { clientKey } from '../../shared/client-display/client-link.tsx';
import { FilterInput } from '../../shared/client-display/filter-input.tsx';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

const clientsOfferedMax = 100;
/** A group by result selects any other. */
const offeredResults = [
  'ok',
  'noNode',
  'nodeExists',
  'badVersion',
  'notEmpty',
  'noAuth',
  'sessionExpired',
  'noReply',
  'refused',
  'dropped',
];

export function RequestFilters({ route }: { readonly route: RequestsRoute }) {
  const t = useTranslate();
  const { replace } = useOperations();
  const { time } = useFormats();
  const { operation, result, by, fromMs, toMs } = route;
  const change = (changed: Partial<RequestsRoute>) => replace({ ...route, open: null, ...changed });
  const wholeRecord = { fromMs: null, toMs: null };
  const toggle = (field: GroupField) =>
    change({ ...wholeRecord, by: groupFields.filter((it) => by.includes(it) !== (it === field)) });
  const results = new Set([...offeredResults, ...(result === null || result === 'failed' ? [] : [result])]);
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-x-2 gap-y-1.5 border-b border-line px-3 py-2">
      <ClientChoice selected={route.client} onChoose={(client) => change({ client })} />
      <FilterInput
        label={t('requests.subtree')}
        text={route.path ?? ''}
        className="w-16 grow"
        onText={(path) => change({ path: path || null })}
      />
      <Select
        aria-label={t('requests.operation')}
        value={operation ?? ''}
        className="w-32"
        onChange={({ target }) =>
          change({ operation: operationNames.find((name) => name === target.value) ?? null })
        }
      >
        <option value="">{t('requests.allOperations')}</option>
        {operationNames.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </Select>
      <Select
        aria-label={t('requests.result')}
        value={result ?? ''}
        className="w-28"
        onChange={({ target }) => change({ result: target.value || null })}
      >
        <option value="">{t('requests.allResults')}</option>
        <option value="failed">{t('requests.failed')}</option>
        {[...results].map((name) => (
          <option key={name} value={name}>
            {resultName(name)}
          </option>
        ))}
      </Select>
      <fieldset className="flex items-center gap-1">
        <legend className="float-left mr-1 text-xs text-ink-2">{t('requests.groupBy')}</legend>
        {groupFields.map((field) => (
          <button
            key={field}
            type="button"
            aria-pressed={by.includes(field)}
            onClick={() => toggle(field)}
            className="h-7 rounded-md border border-line px-1.5 text-xs font-medium text-ink-2 hover:bg-hover aria-pressed:border-accent aria-pressed:bg-accent-soft aria-pressed:text-accent"
          >
            {t(`requests.${field}`)}
          </button>
        ))}
      </fieldset>
      {route.client === null && (
        <Switch
          label={t('requests.withConsole')}
          on={route.withConsole}
          onChange={(withConsole) => change({ withConsole })}
        />
      )}
      {(fromMs ?? toMs) !== null && (
        <Button hint={t('requests.clearPeriod')} onClick={() => change(wholeRecord)}>
          {[fromMs, toMs].map((atMs) => (atMs === null ? '…' : time(atMs))).join(' – ')}
          <X size="0.875rem" aria-hidden />
        </Button>
      )}
    </div>
  );
}

function ClientChoice(props: {
  readonly selected: string | null;
  readonly onChoose: (client: string | null) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { selected } = props;
  const offered = usePolledQuery(
    'client.list',
    { client: null, count: clientsOfferedMax },
    { everyMs: 5_000 },
  );
  const chosen = useQuery('client.list', { client: selected, count: 1 }, { isEnabled: selected !== null })
    .query.last?.value;
  const client = selected !== null && chosen?.total === 1 ? chosen.clients[0] : undefined;
  const others = offered.query.last?.value.clients.filter(({ id }) => id !== client?.id) ?? [];
  return (
    <Select
      aria-label={t('requests.client')}
      value={selected ?? ''}
      className="w-40 min-[80rem]:w-52"
      onFocus={offered.refetch}
      onChange={({ target }) => props.onChoose(target.value || null)}
    >
      <option value="">{t('requests.allClients')}</option>
      {selected !== null && (
        <option value={selected}>{escapeControls(localize(client?.name ?? selected))}</option>
      )}
      {others.map((other) => (
        <option key={other.id} value={clientKey(other)}>
          {escapeControls(localize(other.name))}
        </option>
      ))}
    </Select>
  );
}
