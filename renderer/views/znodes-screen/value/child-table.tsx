/** The children of a znode with their values and owners. Only the rows near the visible ones are loaded. */

import { useCallback, useEffect, useRef, useState } from 'react';
import type { CommandInput } from '#api/commands.ts';
import type { SessionView } from '#api/tree/sessions.ts';
import type { ChildRow } from '#api/tree/tree-listing.ts';
import { type ChildTable, childrenOrderedMax, tableRowsMax } from '#api/tree/tree-listing.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { escapeControls } from '#base/command-text.ts';
import { childPathOf } from '#base/path.ts';
import { decodePercent } from '#base/percent-encoding.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { ofRun } from '#renderer/store/past-route.ts';
import { selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Hint } from '#renderer/ui/hint.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useClientFault } from '../../faults-screen/use-client-fault.tsx';
import { SessionClientLink, useSessionsById } from '../../shared/client-display/client-link.tsx';
import { useLastKnown } from '../../shared/commands/use-last-known.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { usePane } from '../panes/pane-context.tsx';
import { usePanes } from '../panes/use-panes.ts';
import { halfDayMs, selectShownTime } from '../past/moment.ts';

/** The loaded range starts and ends at a multiple of this. */
const stepRows = 20;
const scrollPauseMs = 80;
/** A server sends all names again if any has changed, so a long list is refreshed less often. */
const refreshMs = { short: 3_000, long: 15_000 };

const valueLabels = {
  binary: 'children.binary',
  large: 'children.large',
  unreadable: 'children.unreadable',
} as const;

/** Renders nothing for a znode without children. `value.stat` does not follow the creation of children. */
export function ChildrenTable({ value: { path, stat } }: { readonly value: ZnodeValue }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const panes = usePanes();
  const { index } = usePane();
  const { range, onVisible } = useLoadedRange();
  const { query, isPresent } = useTable({ path, ...range }, stat.numChildren);
  const table = useLastKnown(query.last?.value);
  const { total = stat.numChildren, offset = 0, recipe = null, children = [] } = table ?? {};
  const owners = children.flatMap((child) => ownerOf(child) ?? []);
  const { sessions, failure: ownersFailure } = useSessionsById(owners);
  const failure = query.kind === 'failed' ? query.failure : ownersFailure;
  const columns = useColumns(recipe, sessions).filter(
    ({ key }) => (key !== 'position' || recipe !== null) && (key !== 'owner' || owners.length > 0),
  );
  const fault = useClientFault();
  const open = (child: string) =>
    index === 0 ? navigate({ screen: 'znodes', path: child }) : panes.open(child);
  if (total === 0) return fault.dialog;
  return (
    <div className="flex min-h-40 grow basis-0 flex-col border-t border-line">
      <div className="flex flex-wrap items-center justify-between gap-2 px-3 pt-2">
        <p className="text-sm font-semibold">
          {t('children.count', { count: total })}
          {recipe !== null && (
            <Hint text={t('children.recipeHelp')} className="ml-3 rounded font-normal text-ink-2">
              {recipe.kind === 'lock'
                ? t('children.lock', { holders: recipe.holders, waiting: recipe.waiting })
                : t('children.election', { waiting: recipe.waiting })}
            </Hint>
          )}
        </p>
        {isPresent && recipe?.holders === 1 && fault.button(path, t('faults.client.openHolder'))}
        {fault.dialog}
      </div>
      <DataTable
        label={t('stat.children')}
        columns={columns}
        rows={children}
        part={{ offset, total, onVisible }}
        keyOf={({ name }) => name}
        onOpen={({ name }) => open(childPathOf(path, name))}
      />
      {failure !== null && (
        <Banner tone="warn">
          <FailureText failure={failure} />
        </Banner>
      )}
    </div>
  );
}

/** Reads the page at the moment that the screen shows. */
function useTable(page: CommandInput<'tree.table'>, childCount: number) {
  const past = useSelect(selectPast);
  const isPresent = past === null;
  const everyMs = refreshMs[childCount > childrenOrderedMax ? 'long' : 'short'];
  const present = useQuery('tree.table', page, { everyMs, isEnabled: isPresent });
  const earlier = useQuery(
    'history.table',
    { ...page, ...ofRun(past), at: past?.at ?? '0' },
    { isEnabled: !isPresent },
  );
  return { ...(isPresent ? present : earlier), isPresent };
}

/** Follows the visible rows once scrolling pauses. */
function useLoadedRange() {
  const [range, setRange] = useState({ offset: 0, limit: 2 * stepRows });
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    return () => clearTimeout(timer.current);
  }, []);
  const onVisible = useCallback(
    (first: number, last: number) => {
      clearTimeout(timer.current);
      if (first >= range.offset && last < range.offset + range.limit) return;
      const offset = first - (first % stepRows);
      const limit = Math.min(tableRowsMax, last - (last % stepRows) + stepRows - offset);
      if (offset !== range.offset || limit !== range.limit)
        timer.current = setTimeout(() => setRange({ offset, limit }), scrollPauseMs);
    },
    [range],
  );
  return { range, onVisible };
}

function ownerOf({ stat }: ChildRow): string | null {
  return stat === null || stat.ephemeralOwner === '0' ? null : stat.ephemeralOwner;
}

function useColumns(
  recipe: ChildTable['recipe'],
  sessions: ReadonlyMap<string, SessionView>,
): readonly Column<ChildRow>[] {
  const t = useTranslate();
  const { bytes, elapsed, dateTime, time: timeOfDay } = useFormats();
  const nowMs = useSelect(selectShownTime);
  const isPresent = useSelect(selectPast) === null;
  const ageOf = useAge();
  // In the past, "5 s ago" could count from that moment or from now.
  const pastTimeOf = (atMs: number) => (nowMs - atMs < halfDayMs ? timeOfDay : dateTime)(atMs);
  // The znodes that a server creates itself have the time 0.
  const time = (atMs: number | undefined, format: (atMs: number) => string) =>
    atMs ? (
      <span className="text-xs" title={dateTime(atMs)}>
        {format(atMs)}
      </span>
    ) : (
      t('common.unknown')
    );
  return [
    {
      key: 'position',
      label: t('children.position'),
      track: '7rem',
      cell: ({ contender }) =>
        contender !== null && (
          <Tag tone={contender.position === 0 ? 'accent' : 'idle'}>
            {contender.position > 0
              ? t('children.waiting', { position: contender.position })
              : t(recipe?.kind === 'lock' ? 'children.holder' : 'role.leader')}
            {contender.isReader && ` · ${t('children.reader')}`}
          </Tag>
        ),
    },
    {
      key: 'name',
      label: t('children.name'),
      track: 'minmax(6.25rem,3fr)',
      // A contender's name starts with a UUID, which would hide its sequence number.
      cell: ({ name, contender }) => (
        <span title={escapeControls(name)} className="font-mono text-xs">
          {escapeControls(
            contender === null ? decodePercent(name) : name.replace(/^(_c_)?[\da-f-]{32}.*(?=\d{10}$)/, '…'),
          )}
        </span>
      ),
    },
    {
      key: 'value',
      label: t('children.value'),
      track: 'minmax(5rem,3fr)',
      cell: ({ value }) =>
        typeof value === 'string' ? (
          <span className="text-xs text-ink-3 italic">{t(valueLabels[value])}</span>
        ) : (
          <span title={value.text} className="font-mono text-xs">
            {value.text}
          </span>
        ),
    },
    {
      key: 'size',
      label: t('children.size'),
      track: '4.25rem',
      align: 'end',
      cell: ({ stat }) => stat && <span className="text-xs">{bytes(stat.dataLength)}</span>,
    },
    {
      key: 'age',
      label: t('children.age'),
      track: '5.5rem',
      align: 'end',
      cell: ({ stat }) => time(stat?.ctimeMs, (atMs) => elapsed(nowMs - atMs)),
    },
    {
      key: 'changed',
      label: t('children.changed'),
      track: '7rem',
      align: 'end',
      cell: ({ stat }) => time(stat?.mtimeMs, isPresent ? ageOf : pastTimeOf),
    },
    {
      key: 'owner',
      label: t('children.owner'),
      track: 'minmax(8.5rem,5fr)',
      cell(child) {
        const id = ownerOf(child);
        return (
          id !== null && (
            <span className="text-xs">
              <SessionClientLink id={id} session={sessions.get(id)} />
            </span>
          )
        );
      },
    },
  ];
}
