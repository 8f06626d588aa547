/** The Changes tab of a connection, which has no past. A watch shows the changes as they happen. */

import { Eye, EyeOff } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { ValueExcerpt } from '#api/tree/tree-history.ts';
import type { ChangesScope, ObservedChange, ObservedValue } from '#api/tree/znode-changes.ts';
import { decodeBytes, strictUtf8 } from '#renderer/format/bytes.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ChangeWatchState } from '#renderer/store/change-watch.ts';
import { routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { AuthoredText } from '../../shared/text/code-text.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { decodeContent, emptyContent } from '../past/use-past-content.ts';
import { ContentDiff } from '../value/content-diff.tsx';
import { type ChangeRow, ChangeTable } from './change-table.tsx';

/** The table shows the size of a larger value. */
const excerptBytesMax = 200;

export function WatchedChanges({ path }: { readonly path: string }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const watch = useSelect((state) => state.changeWatch);
  const last = watch?.changes.at(-1)?.sequence ?? 0;
  // Mark visible changes as seen so that other screens show no notice for them.
  useEffect(() => {
    if (last > 0) dispatch({ kind: 'watch.viewed' });
  }, [last, dispatch]);
  const startWatch = (below: boolean) => dispatch({ kind: 'watch.started', scope: { path, below } });
  const isCurrentPath = watch?.scope.path === path;
  return (
    <div className="flex min-h-0 grow flex-col overflow-y-auto">
      <div className="flex shrink-0 flex-wrap items-center gap-2 px-3 py-2">
        {!(isCurrentPath && !watch.scope.below) && (
          <Button icon={<Eye size="0.875rem" aria-hidden />} onClick={() => startWatch(false)}>
            {t('watch.znode')}
          </Button>
        )}
        {!(isCurrentPath && watch.scope.below) && (
          <Button icon={<Eye size="0.875rem" aria-hidden />} onClick={() => startWatch(true)}>
            {t('watch.subtree')}
          </Button>
        )}
        {watch !== null && (
          <Button
            icon={<EyeOff size="0.875rem" aria-hidden />}
            onClick={() => dispatch({ kind: 'watch.ended' })}
          >
            {t('watch.stop')}
          </Button>
        )}
      </div>
      <p className="shrink-0 px-3 pb-2 text-xs text-ink-2">
        <AuthoredText text={t('changes.noPast')} />
      </p>
      {watch === null ? (
        <Message kind="empty" title={t('watch.inactive')} detail={t('watch.inactiveHelp')} />
      ) : (
        <WatchResults watch={watch} isCurrentPath={isCurrentPath} />
      )}
    </div>
  );
}

function WatchResults({
  watch,
  isCurrentPath,
}: {
  readonly watch: ChangeWatchState;
  readonly isCurrentPath: boolean;
}) {
  const t = useTranslate();
  const [selected, setSelected] = useState<number | null>(null);
  const { status, failure, changes } = watch;
  const newestFirst = changes.toReversed();
  const change = newestFirst.find(({ sequence }) => sequence === selected) ?? newestFirst[0];
  return (
    <>
      {failure !== null && (
        <Banner tone="warn">
          {t('watch.interrupted')} <FailureText failure={failure} />
        </Banner>
      )}
      <p role="status" className="shrink-0 px-3 pb-2 text-xs text-ink-3">
        <ScopeLabel scope={watch.scope} isCurrentPath={isCurrentPath} />{' '}
        {status === null ? t('watch.starting') : t('watch.tracked', { count: status.known })}{' '}
        {status !== null && !status.complete && t('watch.incomplete')}{' '}
        {status !== null && status.missed > 0 && t('watch.missed', { count: status.missed })}
      </p>
      <div className="flex max-h-[40%] min-h-28 shrink-0 flex-col border-y border-line">
        <ChangeTable
          lines={newestFirst.map(toRow)}
          showsClient={false}
          selected={change === undefined ? null : String(change.sequence)}
          onChoose={({ key }) => setSelected(Number(key))}
          empty={t('watch.waiting')}
        />
      </div>
      {change !== undefined && <ChangeDiff key={change.sequence} change={change} />}
    </>
  );
}

function ScopeLabel({
  scope,
  isCurrentPath,
}: {
  readonly scope: ChangesScope;
  readonly isCurrentPath: boolean;
}) {
  const t = useTranslate();
  const { path, below } = scope;
  const label = below ? t('watch.watchingSubtree', { path }) : t('watch.watching', { path });
  if (isCurrentPath) return label;
  return (
    <a href={routeHash({ screen: 'znodes', path })} className="text-accent hover:underline">
      {label}
    </a>
  );
}

function toRow({ sequence, path, atMs, late, isNew, before, after }: ObservedChange): ChangeRow {
  const kind = after === null ? 'deleted' : isNew ? 'created' : 'data';
  const known = before === null && !isNew ? {} : { before: excerptOf(before) };
  return { key: String(sequence), kind, path, atMs, isLate: late, ...known, after: excerptOf(after) };
}

function excerptOf(value: ObservedValue | null): ValueExcerpt | null {
  if (value === null) return null;
  const text =
    value.data !== null && value.sizeBytes <= excerptBytesMax ? strictUtf8(decodeBytes(value.data)) : null;
  return { sizeBytes: value.sizeBytes, text };
}

/** Diff of one change observed by a watch. */
function ChangeDiff({ change }: { readonly change: ObservedChange }) {
  const t = useTranslate();
  const { before, after, isNew } = change;
  const [sides, setSides] = useState<{ readonly before: Content; readonly after: Content } | null>(null);
  const hasData = (before === null || before.data !== null) && (after === null || after.data !== null);
  const isUnknown = before === null && !isNew;
  useEffect(() => {
    let isCurrent = true;
    void Promise.all([contentOf(before), contentOf(after)]).then(
      ([first, last]) => isCurrent && setSides({ before: first, after: last }),
    );
    return () => {
      isCurrent = false;
    };
  }, [before, after]);
  const skipped = before === null || after === null ? 0 : after.version - before.version - 1;
  return (
    <div className="flex min-h-56 shrink-0 grow basis-0 flex-col gap-2 p-3">
      {skipped > 0 && <p className="text-xs text-warn">{t('watch.skipped', { count: skipped })}</p>}
      {isUnknown && <p className="text-xs text-ink-3">{t('watch.unknownBefore')}</p>}
      {!hasData && <p className="text-ink-2">{t('watch.tooLarge')}</p>}
      {hasData && sides !== null && (
        <ContentDiff
          label={t('history.diff')}
          before={{ label: versionLabel(t, before), content: sides.before }}
          after={{ label: versionLabel(t, after), content: sides.after }}
        />
      )}
    </div>
  );
}

function versionLabel(t: ReturnType<typeof useTranslate>, value: ObservedValue | null): string {
  return value === null ? t('history.missing') : t('edit.version', { version: value.version });
}

async function contentOf(value: ObservedValue | null): Promise<Content> {
  return value === null || value.data === null ? emptyContent : decodeContent(value.data);
}
