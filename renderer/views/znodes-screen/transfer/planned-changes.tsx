/** Preview of planned changes: totals, affected paths and a diff for the selected path. */

import { useEffect, useState } from 'react';
import type { TreeDifference } from '#api/recovery/backups.ts';
import { escapeControls } from '#base/command-text.ts';
import { decodeBytes, strictUtf8 } from '#renderer/format/bytes.ts';
import { lineDiff } from '#renderer/format/line-diff.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { DataTable } from '#renderer/ui/data-table.tsx';
import { DiffView } from '#renderer/ui/diff-view.tsx';
import { Tag, type Tone } from '#renderer/ui/tag.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { DifferenceWarnings } from '../../shared/text/tree-warnings.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { UnreadableList } from '../remote/unreadable-list.tsx';

type PlannedChange = TreeDifference['listed'][number];

const changeStyles = {
  added: { label: 'transfer.added', tone: 'ok' },
  changed: { label: 'transfer.changed', tone: 'warn' },
  removed: { label: 'transfer.removed', tone: 'bad' },
  kept: { label: 'transfer.kept', tone: 'idle' },
  skipped: { label: 'transfer.skipped', tone: 'idle' },
} as const satisfies Readonly<Record<PlannedChange['what'], { label: string; tone: Tone }>>;

const comparisonLabels = {
  added: 'remoteTree.onlyThere',
  changed: 'remoteTree.different',
  removed: 'remoteTree.onlyHere',
  kept: 'remoteTree.notCompared',
  skipped: 'transfer.skipped',
} as const;

/** Longer lists scroll. */
const rowsShown = 8;

/** `contentOf` resolves to the new value of a path, or null if it is binary or unreadable. */
export function PlannedChanges(props: {
  readonly difference: TreeDifference;
  readonly contentOf: (path: string) => Promise<string | null>;
  /** Describes differences instead of actions. */
  readonly isComparison?: boolean;
}) {
  const t = useTranslate();
  const labelOf = (what: PlannedChange['what']) =>
    t(props.isComparison ? comparisonLabels[what] : changeStyles[what].label);
  const { count } = useFormats();
  const { difference } = props;
  const [selected, setSelected] = useState<PlannedChange | null>(null);
  const total =
    difference.added + difference.changed + difference.removed + difference.kept + difference.skipped;
  return (
    <div className="flex flex-col gap-2">
      <p className="flex flex-wrap items-center gap-1.5" role="status">
        {(Object.keys(changeStyles) as PlannedChange['what'][]).map((what) =>
          difference[what] === 0 ? null : (
            <Tag key={what} tone={changeStyles[what].tone}>
              {labelOf(what)} {count(difference[what])}
            </Tag>
          ),
        )}
        <span className="text-ink-3">{t('transfer.unchanged', { count: difference.unchanged })}</span>
        <DifferenceWarnings difference={difference} />
      </p>
      {difference.listed.length > 0 && (
        <div
          className="flex flex-col overflow-hidden rounded-md border border-line"
          style={{ height: `${(Math.min(difference.listed.length, rowsShown) + 1) * 1.75 + 0.125}rem` }}
        >
          <DataTable
            label={t('transfer.list')}
            rows={difference.listed}
            keyOf={({ path }) => path}
            selected={selected?.path ?? null}
            onOpen={setSelected}
            columns={[
              {
                key: 'path',
                label: t('znodes.path'),
                track: 'minmax(10rem,1fr)',
                cell: ({ path }) => <span className="font-mono text-xs">{escapeControls(path)}</span>,
              },
              {
                key: 'what',
                label: t(props.isComparison ? 'remoteTree.difference' : 'transfer.action'),
                track: '8rem',
                order: ({ what }) => what,
                cell: ({ what }) => labelOf(what),
              },
            ]}
          />
        </div>
      )}
      {total > difference.listed.length && (
        <p className="text-xs text-ink-3">{t('transfer.listed', { count: difference.listed.length })}</p>
      )}
      <UnreadableList unreadable={difference.unreadable} />
      {selected !== null && <PlannedDiff key={selected.path} listed={selected} contentOf={props.contentOf} />}
    </div>
  );
}

function PlannedDiff(props: {
  readonly listed: PlannedChange;
  readonly contentOf: (path: string) => Promise<string | null>;
}) {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const { listed, contentOf } = props;
  const { path, what } = listed;
  const [texts, setTexts] = useState<{ before: string; after: string } | 'unread' | 'unknown'>('unread');
  useEffect(() => {
    let isCurrent = true;
    const read = async () => {
      const current = what === 'added' ? null : await sendCommand('znode.get', { path });
      const before = current?.ok === true ? strictUtf8(decodeBytes(current.value.data)) : '';
      const after = what === 'removed' ? '' : await contentOf(path);
      if (isCurrent) setTexts(before === null || after === null ? 'unknown' : { before, after });
    };
    void read();
    return () => {
      isCurrent = false;
    };
  }, [path, what, sendCommand, contentOf]);
  if (texts === 'unread') return <p role="status">{t('znodes.unloaded')}</p>;
  if (texts === 'unknown') return <p className="text-ink-3">{t('transfer.noText')}</p>;
  if (texts.before === texts.after) return <p className="text-ink-3">{t('transfer.sameText')}</p>;
  return (
    <div className="flex max-h-52 flex-col">
      <DiffView label={t('transfer.diffOf', { path })} lines={lineDiff(texts)} />
    </div>
  );
}
