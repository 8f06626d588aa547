/** Notice shown on other screens when a watched path has unseen changes. */
import { Eye, X } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { unseenChanges } from '#renderer/store/change-watch.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function WatchNotice() {
  const t = useTranslate();
  const { dispatch, navigate } = useOperations();
  const watch = useSelect((state) => state.changeWatch);
  const count = watch === null ? 0 : unseenChanges(watch);
  if (watch === null || count === 0) return null;
  const { path } = watch.scope;
  return (
    // The count can change constantly, so screen readers should not announce updates.
    <div
      aria-live="off"
      className="pointer-events-auto flex max-w-full animate-[appear_120ms_ease-out] items-center gap-2 rounded-lg bg-surface py-2 pr-2 pl-3 shadow-overlay"
    >
      <Eye size="1rem" className="shrink-0 text-accent" aria-hidden />
      <p className="min-w-0 break-words">{t('watch.notice', { count, path })}</p>
      <Button
        onClick={() => {
          dispatch({ kind: 'znodeTab.chosen', pane: 0, tab: 'changes' });
          navigate({ screen: 'znodes', path });
        }}
      >
        {t('watch.show')}
      </Button>
      <button
        type="button"
        aria-label={t('common.dismiss')}
        onClick={() => dispatch({ kind: 'watch.viewed' })}
        className="flex size-5 shrink-0 items-center justify-center rounded text-ink-3 hover:bg-hover hover:text-ink"
      >
        <X size="0.875rem" aria-hidden />
      </button>
    </div>
  );
}
