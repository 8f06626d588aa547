/** Progress and results of a tree search. */

import { useVirtualizer } from '@tanstack/react-virtual';
import { CheckSquare, Square } from 'lucide-react';
import { type KeyboardEvent, type MouseEvent, useId, useRef } from 'react';
import { hitsListedMax, type SearchHit } from '#api/tree/tree-operations.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { decodePercent } from '#base/percent-encoding.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { emptyLogCriteria } from '#renderer/store/log-criteria.ts';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { selectPath } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import type { TrackedSearch } from '#renderer/store/tree-jobs.ts';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { useRowCursor } from '#renderer/ui/use-row-cursor.ts';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { TreeWarnings } from '../../shared/text/tree-warnings.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { usePanes } from '../panes/use-panes.ts';
import { UnreadableList } from '../remote/unreadable-list.tsx';

export function SearchResults() {
  const t = useTranslate();
  const search = useSelect((state) => state.treeJobs.search);
  if (search === null)
    return <Message kind="empty" title={t('search.empty')} detail={t('search.emptyHelp')} />;
  const failure = search.failure ?? search.view?.error ?? null;
  const isStopped = search.view?.state === 'stopped';
  const hits =
    search.request.sinceMs === undefined
      ? search.hits
      : search.hits.toSorted((a, b) => b.mtimeMs - a.mtimeMs);
  return (
    <>
      <Status search={search} />
      {failure !== null && !isStopped && (
        <div role="alert" className="px-2.5 py-2 text-bad">
          <FailureText failure={failure} />
        </div>
      )}
      {search.hits.length > 0 && <Hits hits={hits} />}
      {search.hits.length === 0 && search.view?.state === 'done' && (
        <Message kind="empty" title={t('search.noResults')} detail={t('search.noResultsHelp')} />
      )}
    </>
  );
}

function Status({ search }: { readonly search: TrackedSearch }) {
  const t = useTranslate();
  const { count, clock } = useFormats();
  const { cancelTreeJob } = useOperations();
  const { view } = search;
  const isRunning = search.failure === null && (view === null || view.state === 'running');
  const { outcome = null } = view ?? {};
  return (
    <div className="shrink-0 border-b border-line px-2.5 py-1.5 text-xs text-ink-2">
      <div className="flex items-center justify-between gap-2">
        <p role="status">
          {view === null || view.total === 0
            ? isRunning && t('bulk.reading')
            : t('search.progress', {
                found: count(view.found),
                scanned: count(view.done),
                total: count(view.total),
              })}
        </p>
        {isRunning && <Button onClick={() => cancelTreeJob(search.id)}>{t('bulk.stop')}</Button>}
      </div>
      {view?.state === 'stopped' && <p className="text-warn">{t('search.stopped')}</p>}
      {view !== null && (
        <p className="text-ink-3" title={outcome?.kind === 'search' ? hexId(outcome.zxid) : undefined}>
          {search.request.from.backup === null
            ? t('search.asOf', { at: clock(view.startedAtMs).slice(0, 8) })
            : t('search.asOfBackup')}
        </p>
      )}
      {search.request.sinceMs !== undefined && <DeletionsNote path={search.request.path} />}
      {outcome?.kind === 'search' && <UnreadableList unreadable={outcome.unreadable} />}
      {outcome?.kind === 'search' && <TreeWarnings warnings={outcome.warnings} />}
      {view !== null && view.found > hitsListedMax && (
        <p className="text-ink-3">
          {t(search.request.sinceMs === undefined ? 'search.listed' : 'search.listedNewest', {
            max: count(hitsListedMax),
          })}
        </p>
      )}
    </div>
  );
}

function DeletionsNote({ path }: { readonly path: string }) {
  const t = useTranslate();
  const hasLog = useCan('log');
  const log = routeHash({ ...entryRoutes.log, question: { ...emptyLogCriteria, path } });
  return (
    <p className="text-ink-3">
      {t('search.deletions')}{' '}
      {hasLog ? (
        <a href={log} className="text-accent underline">
          {t('nav.log')}
        </a>
      ) : (
        t('search.noLog')
      )}
    </p>
  );
}

/** Focus stays on the listbox (aria-activedescendant), so incoming results do not disturb it. */
function Hits({ hits }: { readonly hits: readonly SearchHit[] }) {
  const t = useTranslate();
  const id = useId();
  const { navigate, dispatch } = useOperations();
  const panes = usePanes();
  const scroller = useRef<HTMLDivElement>(null);
  const rowHeight = useRowHeight(2.75);
  const checkedPaths = useSelect((state) => state.tree.selected);
  const selected = useSelect(selectPath);
  const rows = useVirtualizer({
    count: hits.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: 6,
  });
  const cursor = useRowCursor(hits.length, rows);
  const { active } = cursor;
  const open = (row: number) => {
    const hit = hits[row];
    if (hit !== undefined) navigate({ screen: 'znodes', path: hit.path });
  };
  const openInNewPane = (row: number) => {
    const hit = hits[row];
    if (hit !== undefined) panes.open(hit.path);
  };
  const toggle = (row: number) => {
    const hit = hits[row];
    if (hit === undefined || hit.path === '/') return;
    const paths = new Set(checkedPaths);
    if (!paths.delete(hit.path)) paths.add(hit.path);
    dispatch({ kind: 'tree.chosen', paths });
  };
  const handleKeyDown = (event: KeyboardEvent) => {
    const isCommand = event.ctrlKey || event.metaKey;
    cursor.press(event, {
      Enter: () => (isCommand ? openInNewPane(active) : open(active)),
      ' ': () => toggle(active),
      ...(isCommand ? { a: () => dispatch({ kind: 'tree.chosen', paths: selectablePaths(hits) }) } : {}),
    });
  };
  return (
    <div
      ref={scroller}
      role="listbox"
      aria-multiselectable
      aria-label={t('search.results')}
      aria-activedescendant={`${id}-${active}`}
      tabIndex={0}
      onKeyDown={handleKeyDown}
      className="group min-h-0 grow overflow-auto -outline-offset-2"
    >
      <div className="relative" style={{ height: rows.getTotalSize() }}>
        {rows.getVirtualItems().map(({ index, start }) => {
          const hit = hits[index];
          if (hit === undefined) return null;
          const isChecked = checkedPaths.has(hit.path);
          return (
            <HitRow
              key={hit.path}
              id={`${id}-${index}`}
              hit={hit}
              state={{ isChecked, isShown: hit.path === selected, isActive: index === active }}
              position={{ top: start, height: rowHeight }}
              onClick={(event) => {
                cursor.set(index);
                if (isToggleClick(event)) toggle(index);
                else open(index);
              }}
            />
          );
        })}
      </div>
    </div>
  );
}

/** True for a click on the checkbox or with Ctrl or ⌘ held. */
function isToggleClick({ target, ctrlKey, metaKey }: MouseEvent): boolean {
  return ctrlKey || metaKey || (target instanceof Element && target.closest('[data-choose]') !== null);
}

/** The root is excluded from multi-selection. */
function selectablePaths(hits: readonly SearchHit[]): ReadonlySet<string> {
  return new Set(hits.map(({ path }) => path).filter((path) => path !== '/'));
}

function HitRow(props: {
  readonly id: string;
  readonly hit: SearchHit;
  readonly state: { readonly isChecked: boolean; readonly isShown: boolean; readonly isActive: boolean };
  readonly position: { readonly top: number; readonly height: number };
  readonly onClick: (event: MouseEvent) => void;
}) {
  const { isChecked, isShown, isActive } = props.state;
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the list keeps focus and sets aria-activedescendant.
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list handles the keys of all its options.
    <div
      id={props.id}
      role="option"
      aria-selected={isChecked}
      onClick={props.onClick}
      className={classNames(
        'absolute inset-x-0 flex cursor-pointer items-start gap-1.5 border-b border-line px-2.5 py-1',
        isChecked || isShown ? 'bg-accent-soft' : 'hover:bg-hover',
        isActive &&
          'group-focus-visible:outline-2 group-focus-visible:-outline-offset-2 group-focus-visible:outline-accent',
      )}
      style={props.position}
    >
      <span data-choose className="-m-1 shrink-0 p-1" aria-hidden>
        {isChecked ? (
          <CheckSquare size="0.875rem" className="mt-0.5 text-accent" />
        ) : (
          <Square size="0.875rem" className="mt-0.5 text-ink-3" />
        )}
      </span>
      <HitText hit={props.hit} />
    </div>
  );
}

const shownPath = (path: string): string => escapeControls(decodePercent(path));

/** A search result: its path and an excerpt with the match highlighted. */
function HitText({ hit }: { readonly hit: SearchHit }) {
  const { bytes, dateTime } = useFormats();
  const { path, inPath, inValue } = hit;
  return (
    <div className="min-w-0">
      <p className="truncate font-mono text-xs" title={escapeControls(path)}>
        {inPath === null ? (
          shownPath(path)
        ) : (
          <>
            {shownPath(path.slice(0, inPath.from))}
            <Highlight>{shownPath(path.slice(inPath.from, inPath.to))}</Highlight>
            {shownPath(path.slice(inPath.to))}
          </>
        )}
      </p>
      <p className="truncate text-xs text-ink-3">
        {inValue === null ? (
          `${bytes(hit.dataLength)} · ${dateTime(hit.mtimeMs)}`
        ) : (
          <>
            {truncateStart(inValue.before)}
            <Highlight>{collapseWhitespace(inValue.found)}</Highlight>
            {collapseWhitespace(inValue.after)}
          </>
        )}
      </p>
    </div>
  );
}

function Highlight({ children }: { readonly children: string }) {
  return <mark className="rounded-sm bg-warn-soft text-ink">{children}</mark>;
}

function collapseWhitespace(text: string): string {
  return text.replace(/\s+/g, ' ');
}

/** Shortens the text before the match so that the match stays visible. */
function truncateStart(text: string): string {
  const short = collapseWhitespace(text);
  return short.length > 16 ? `…${short.slice(-15)}` : short;
}
