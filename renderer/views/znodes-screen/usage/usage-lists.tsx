/** The largest subtrees, values, child lists and sessions of a measurement, as tables. */

import { type ReactNode, useState } from 'react';
import { limitPercent, type SubtreeUsage, type TreeUsage } from '#api/tree/tree-usage.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { isWithin, parentPath } from '#base/path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { SessionClientLink } from '../../shared/client-display/client-link.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

const rowsMax = 20;
const lists = ['subtrees', 'values', 'childLists', 'sessions'] as const;
const listLabels = {
  subtrees: 'usage.subtrees',
  values: 'usage.values',
  childLists: 'usage.childLists',
  sessions: 'usage.sessions',
} as const;

interface Props {
  readonly usage: TreeUsage;
  readonly subtree: SubtreeUsage;
  readonly onChoose: (path: string) => void;
  /** Called when a link to a znode is followed. */
  readonly onLeave: () => void;
}

interface Table {
  readonly head: readonly string[];
  readonly rows: readonly {
    readonly key: string;
    readonly name: ReactNode;
    readonly cells: readonly ReactNode[];
  }[];
}

export function UsageLists(props: Props) {
  const t = useTranslate();
  const { overLimit } = props.usage;
  const [list, setList] = useState(
    lists.find((name) => name !== 'subtrees' && overLimit[name] > 0) ?? 'subtrees',
  );
  const { head, rows } = useTables(props)[list];
  return (
    <div className="flex flex-col gap-2">
      <Segmented
        label={t('usage.largest')}
        value={list}
        choices={lists.map((value) => ({ value, label: t(listLabels[value]) }))}
        onChoose={setList}
      />
      <table aria-label={t(listLabels[list])} className="w-full text-xs">
        <thead className="text-ink-2">
          <tr>
            {head.map((title) => (
              <th
                key={title}
                scope="col"
                className="py-1 pl-3 text-right font-medium whitespace-nowrap first:pl-0 first:text-left"
              >
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, rowsMax).map(({ key, name, cells }) => (
            <tr key={key} className="h-7 border-t border-line">
              <th scope="row" title={key} className="w-full max-w-0 truncate text-left font-mono font-normal">
                {name}
              </th>
              {head.slice(1).map((title, column) => (
                <td key={title} className="pl-3 text-right whitespace-nowrap tabular-nums">
                  {cells[column]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p className="text-xs text-ink-3">{t('usage.noEntries')}</p>}
    </div>
  );
}

function useTables({ usage, subtree, onChoose, onLeave }: Props): Record<(typeof lists)[number], Table> {
  const t = useTranslate();
  const { bytes, count } = useFormats();
  const isInside = ({ path }: { readonly path: string }) => isWithin(path, subtree.path);
  const bound = ({ isPartial }: { readonly isPartial: boolean }) => (isPartial ? '≥ ' : '');
  const linkClass = 'text-accent -outline-offset-2 hover:underline';
  const link = (path: string) => ({
    key: path,
    name: (
      <a href={routeHash({ screen: 'znodes', path })} onClick={onLeave} className={linkClass}>
        {escapeControls(path)}
      </a>
    ),
  });
  return {
    subtrees: {
      head: [t('usage.path'), t('usage.znodes'), t('usage.size')],
      rows: usage.subtrees
        .filter(({ path }) => parentPath(path) === subtree.path)
        .map((child) => ({
          key: child.path,
          name: (
            <button type="button" onClick={() => onChoose(child.path)} className={linkClass}>
              {escapeControls(child.path)}
            </button>
          ),
          cells: [bound(child) + count(child.znodes), bound(child) + bytes(child.bytes)],
        })),
    },
    values: {
      head: [t('usage.path'), t('usage.data'), t('usage.responseBytes'), t('usage.ofLimit')],
      rows: usage.values.filter(isInside).map((value) => ({
        ...link(value.path),
        cells: [bytes(value.dataBytes), count(value.responseBytes), shareTag(value)],
      })),
    },
    childLists: {
      head: [t('usage.path'), t('usage.children'), t('usage.responseBytes'), t('usage.ofLimit')],
      rows: usage.childLists.filter(isInside).map((list) => ({
        ...link(list.path),
        cells: [count(list.children), bound(list) + count(list.responseBytes), shareTag(list, bound(list))],
      })),
    },
    sessions: {
      head: [
        t('usage.session', { path: usage.total.path }),
        t('usage.ephemerals'),
        t('usage.transactionBytes'),
        t('usage.ofLimit'),
      ],
      rows: usage.sessions.map((session) => ({
        key: hexId(session.session),
        name: <SessionClientLink id={session.session} />,
        cells: [count(session.ephemerals), count(session.transactionBytes), shareTag(session)],
      })),
    },
  };
}

function shareTag({ shareOfLimit }: { readonly shareOfLimit: number }, prefix = '') {
  const tone = shareOfLimit > 1 ? 'bad' : shareOfLimit >= 0.8 ? 'warn' : 'idle';
  return <Tag tone={tone}>{`${prefix}${limitPercent(shareOfLimit)}%`}</Tag>;
}
