/** Search options: case, regular expression, subtree, znode types, owner session and backup. */

import { useState } from 'react';
import { type SearchRequest, searchRequest } from '#api/tree/tree-operations.ts';
import { hexId, parseId } from '#base/ids.ts';
import { normalizeZnodePath } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { EncodingSelect } from '../value/value-encoding.tsx';

const kinds = searchRequest.shape.kinds.element.options;
const kindLabels = {
  persistent: 'create.persistent',
  ephemeral: 'create.ephemeral',
  container: 'create.container',
  ttl: 'create.ttl',
} as const;

interface Props {
  readonly request: SearchRequest;
  readonly onChange: (change: Partial<SearchRequest>) => void;
}

export function SearchOptions({ request, onChange }: Props) {
  const t = useTranslate();
  const filterCount =
    Number(request.path !== '/') +
    Number(request.kinds.length > 0) +
    Number(request.owner !== null) +
    Number((request.encoding ?? 'utf-8') !== 'utf-8') +
    Number(request.from.backup !== null);
  const [open, setOpen] = useState(filterCount > 0);
  return (
    <>
      <div className="flex flex-wrap gap-x-3 gap-y-1">
        <Checkbox
          label={t('search.case')}
          checked={request.matchCase}
          onChange={(matchCase) => onChange({ matchCase })}
        />
        <Checkbox
          label={t('search.pattern')}
          checked={request.syntax === 'pattern'}
          onChange={(isPattern) => onChange({ syntax: isPattern ? 'pattern' : 'text' })}
        />
      </div>
      <details open={open} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary className="cursor-pointer rounded text-xs text-ink-2 hover:text-ink">
          {filterCount === 0 ? t('search.more') : t('search.moreSet', { count: filterCount })}
        </summary>
        {open && <AdvancedFilters request={request} onChange={onChange} />}
      </details>
    </>
  );
}

function AdvancedFilters({ request, onChange }: Props) {
  const t = useTranslate();
  const [owner, setOwner] = useState(request.owner === null ? '' : hexId(request.owner));
  const session = parseSessionId(owner);
  const isPast = useSelect(selectPast) !== null;
  const hasBackups = useCan('copies') && !isPast;
  // A client sees container and TTL znodes as persistent.
  const offered = useIsRemote() ? (['persistent', 'ephemeral'] as const) : kinds;
  return (
    <div className="mt-1.5 flex flex-col gap-2">
      <Field
        label={t('search.root')}
        control={(ids) => (
          <TextInput
            {...ids}
            value={request.path}
            onChange={({ target }) => onChange({ path: target.value })}
            onBlur={() => onChange({ path: normalizeZnodePath(request.path) })}
            className="font-mono text-xs"
          />
        )}
      />
      <fieldset>
        <legend className="text-xs font-medium text-ink-2">{t('search.kinds')}</legend>
        <div className="mt-1 flex flex-wrap gap-x-3 gap-y-1">
          {offered.map((kind) => (
            <Checkbox
              key={kind}
              label={t(kindLabels[kind])}
              checked={request.kinds.includes(kind)}
              onChange={(checked) =>
                onChange({
                  kinds: checked
                    ? [...request.kinds, kind]
                    : request.kinds.filter((candidate) => candidate !== kind),
                })
              }
            />
          ))}
        </div>
      </fieldset>
      <Field
        label={t('search.owner')}
        error={session === undefined ? t('search.invalidSession') : null}
        control={(ids) => (
          <TextInput
            {...ids}
            value={owner}
            placeholder="0x…"
            onChange={({ target }) => {
              setOwner(target.value);
              onChange({ owner: parseSessionId(target.value) ?? null });
            }}
            className="font-mono text-xs"
          />
        )}
      />
      <Field
        label={t('value.encoding')}
        control={({ id }) => (
          <EncodingSelect id={id} value={request.encoding} onChange={(encoding) => onChange({ encoding })} />
        )}
      />
      {hasBackups && <SourceField request={request} onChange={onChange} />}
    </div>
  );
}

function SourceField({ request, onChange }: Props) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { query } = useQuery('backup.list', {});
  const backups = query.last?.value.backups.toReversed() ?? [];
  return (
    <Field
      label={t('search.source')}
      control={(ids) => (
        <Select
          {...ids}
          value={request.from.backup ?? ''}
          onChange={({ target }) =>
            onChange({ from: { backup: target.value === '' ? null : target.value, upTo: null } })
          }
        >
          <option value="">{t('search.now')}</option>
          {backups.map(({ name, takenAtMs }) => (
            <option key={name} value={name}>
              {t('search.backup', { at: dateTime(takenAtMs) })}
            </option>
          ))}
        </Select>
      )}
    />
  );
}

/** Accepts a hexadecimal or decimal session ID. Returns null if empty and undefined if invalid. */
function parseSessionId(input: string): string | null | undefined {
  const text = input.trim();
  if (text === '') return null;
  return parseId(text) ?? undefined;
}
