/** Progress and results of bulk operations, shown until dismissed. */
import { X } from 'lucide-react';
import type { TreeWork } from '../../../../cluster/api/tree-work.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { Translate } from '../../../i18n/translate.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { type FollowedWork, isRefused } from '../../../store/tree-works.ts';
import { Button, IconButton } from '../../../ui/button.tsx';
import { ProgressBar } from '../../../ui/progress-bar.tsx';
import { FailureText } from '../../failure-text.tsx';
import { useOperations } from '../../operations-context.tsx';
import { useFormats } from '../../use-formats.ts';
import { WorkResult } from './work-result.tsx';

export function WorkStrip() {
  const t = useTranslate();
  const works = useSelect((state) => state.treeWorks.works);
  if (works.length === 0) return null;
  return (
    <section
      aria-label={t('work.list')}
      className="flex max-h-[45%] shrink-0 flex-col overflow-y-auto border-t border-line"
    >
      {works.map((work) => (
        <WorkCard key={work.id} work={work} />
      ))}
    </section>
  );
}

function WorkCard({ work }: { readonly work: FollowedWork }) {
  const t = useTranslate();
  const { tell } = useOperations();
  const { id, view, failure } = work;
  const isOver = view !== null && view.state !== 'running';
  return (
    <article className="flex flex-col gap-1.5 border-b border-line px-2.5 py-2 text-sm last:border-b-0">
      <header className="flex items-start justify-between gap-2">
        <h3 className="min-w-0 font-medium break-words">{titleOf(work.work, t)}</h3>
        {(isOver || failure !== null) && (
          <IconButton
            label={t('common.dismiss')}
            className="-mt-1 -mr-1"
            onClick={() => tell({ kind: 'work.dismissed', id })}
          >
            <X size="0.875rem" aria-hidden />
          </IconButton>
        )}
      </header>
      {isOver && <WorkResult work={work.work} view={view} />}
      {!isOver && !isRefused(work) && <Running work={work} />}
      {failure !== null && (
        <div role="alert" className="text-warn">
          <FailureText failure={failure} />
        </div>
      )}
    </article>
  );
}

function Running({ work: { id, view } }: { readonly work: FollowedWork }) {
  const t = useTranslate();
  const { count } = useFormats();
  const { stopWork } = useOperations();
  const { done, total, step } = view ?? { done: 0, total: 0, step: 'reading' };
  const label = t(stepLabels[step]);
  return (
    <>
      <ProgressBar label={label} done={total === 0 ? null : done / total} />
      <p className="flex items-center justify-between gap-2 text-xs text-ink-2">
        <span>
          {label} {total > 0 && t('bulk.progress', { done: count(done), total: count(total) })}
        </span>
        <Button onClick={() => stopWork(id)}>{t('bulk.stop')}</Button>
      </p>
    </>
  );
}

export const stepLabels = {
  reading: 'bulk.reading',
  backup: 'bulk.backup',
  looking: 'bulk.scanning',
  writing: 'bulk.writing',
  comparing: 'bulk.comparing',
  deleting: 'bulk.deleting',
} as const;

function titleOf(work: TreeWork, t: Translate): string {
  switch (work.kind) {
    case 'delete': {
      const [path = '/'] = work.paths;
      return work.paths.length === 1
        ? t('bulk.delete', { path })
        : t('bulk.deleteMany', { count: work.paths.length });
    }
    case 'copy':
      return t(work.move ? 'bulk.move' : 'bulk.copy', { from: work.from, to: work.to });
    case 'import':
      return work.path === null ? t('bulk.import') : t('bulk.importInto', { path: work.path });
  }
}
