/** Changes tab: live changes to a znode or subtree, each with a diff. */
import { Eye, EyeOff } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { ChangesScope, SeenChange } from '../../../../cluster/api/znode-changes.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { ChangeWatchState } from '../../../store/change-watch.ts';
import { routeHash } from '../../../store/route.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { type Column, DataTable } from '../../../ui/data-table.tsx';
import { Message } from '../../../ui/message.tsx';
import { FailureText } from '../../failure-text.tsx';
import { useOperations } from '../../operations-context.tsx';
import { useFormats } from '../../use-formats.ts';
import { SeenDiff } from './seen-diff.tsx';

export function ChangesPanel({ path }: { readonly path: string }) {
  const t = useTranslate();
  const { tell } = useOperations();
  const watch = useSelect((state) => state.changeWatch);
  const last = watch?.changes.at(-1)?.sequence ?? 0;
  // Mark visible changes as seen so that other screens show no notice for them.
  useEffect(() => {
    if (last > 0) tell({ kind: 'watch.looked' });
  }, [last, tell]);
  const begin = (below: boolean) => tell({ kind: 'watch.begun', scope: { path, below } });
  const isHere = watch?.scope.path === path;
  return (
    <div className="flex min-h-0 grow flex-col overflow-y-auto">
      <div className="flex shrink-0 flex-wrap items-center gap-2 px-3 py-2">
        {!(isHere && !watch.scope.below) && (
          <Button icon={<Eye size="0.875rem" aria-hidden />} onClick={() => begin(false)}>
            {t('watch.znode')}
          </Button>
        )}
        {!(isHere && watch.scope.below) && (
          <Button icon={<Eye size="0.875rem" aria-hidden />} onClick={() => begin(true)}>
            {t('watch.subtree')}
          </Button>
        )}
        {watch !== null && (
          <Button icon={<EyeOff size="0.875rem" aria-hidden />} onClick={() => tell({ kind: 'watch.ended' })}>
            {t('watch.stop')}
          </Button>
        )}
      </div>
      {watch === null ? (
        <Message kind="empty" title={t('watch.inactive')} detail={t('watch.inactiveHelp')} />
      ) : (
        <Watched watch={watch} isHere={isHere} />
      )}
    </div>
  );
}

function Watched({ watch, isHere }: { readonly watch: ChangeWatchState; readonly isHere: boolean }) {
  const t = useTranslate();
  const [chosen, choose] = useState<number | null>(null);
  const { told, failure, changes } = watch;
  const newestFirst = changes.toReversed();
  const change = newestFirst.find(({ sequence }) => sequence === chosen) ?? newestFirst[0];
  return (
    <>
      {failure !== null && (
        <Banner tone="warn">
          {t('watch.interrupted')} <FailureText failure={failure} />
        </Banner>
      )}
      <p role="status" className="shrink-0 px-3 pb-2 text-xs text-ink-3">
        <ScopeWords scope={watch.scope} isHere={isHere} />{' '}
        {told === null ? t('watch.starting') : t('watch.tracked', { count: told.known })}{' '}
        {told !== null && !told.complete && t('watch.incomplete')}{' '}
        {told !== null && told.missed > 0 && t('watch.missed', { count: told.missed })}
      </p>
      <div className="flex max-h-[40%] min-h-28 shrink-0 flex-col border-y border-line">
        <SeenTable
          changes={newestFirst}
          chosen={change ?? null}
          onChoose={({ sequence }) => choose(sequence)}
        />
      </div>
      {change !== undefined && <SeenDiff key={change.sequence} change={change} />}
    </>
  );
}

function ScopeWords({ scope, isHere }: { readonly scope: ChangesScope; readonly isHere: boolean }) {
  const t = useTranslate();
  const { path, below } = scope;
  const words = below ? t('watch.watchingSubtree', { path }) : t('watch.watching', { path });
  if (isHere) return words;
  return (
    <a href={routeHash({ screen: 'znodes', path })} className="text-accent hover:underline">
      {words}
    </a>
  );
}

function SeenTable(props: {
  readonly changes: readonly SeenChange[];
  readonly chosen: SeenChange | null;
  readonly onChoose: (change: SeenChange) => void;
}) {
  const t = useTranslate();
  const { clock, bytes, count } = useFormats();
  const columns: readonly Column<SeenChange>[] = [
    {
      key: 'when',
      label: t('history.when'),
      track: '7.5rem',
      cell: ({ atMs, late }) => (
        <span className="font-mono text-xs" title={late ? t('watch.late') : undefined}>
          {late && '≤ '}
          {clock(atMs)}
        </span>
      ),
    },
    { key: 'what', label: t('history.operation'), track: '6rem', cell: (change) => whatWords(t, change) },
    {
      key: 'path',
      label: t('znodes.path'),
      track: 'minmax(8rem,1fr)',
      cell: ({ path }) => (
        <a
          href={routeHash({ screen: 'znodes', path })}
          title={path}
          className="font-mono text-xs text-accent hover:underline"
        >
          {path}
        </a>
      ),
    },
    {
      key: 'version',
      label: t('history.version'),
      track: '4.5rem',
      align: 'end',
      cell: ({ after }) => (after === null ? '–' : count(after.version)),
    },
    {
      key: 'size',
      label: t('history.size'),
      track: '5rem',
      align: 'end',
      cell: ({ after }) => (after === null ? '–' : bytes(after.sizeBytes)),
    },
  ];
  return (
    <DataTable
      label={t('watch.title')}
      columns={columns}
      rows={props.changes}
      keyOf={({ sequence }) => String(sequence)}
      selected={props.chosen === null ? null : String(props.chosen.sequence)}
      onOpen={props.onChoose}
      empty={<p className="px-3 py-2 text-ink-2">{t('watch.waiting')}</p>}
    />
  );
}

function whatWords(t: ReturnType<typeof useTranslate>, { isNew, after }: SeenChange): string {
  if (after === null) return t('history.deleted');
  return isNew ? t('history.created') : t('history.data');
}
