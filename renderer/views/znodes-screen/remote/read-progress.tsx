/** The progress of a tree operation, and the request rate limit of a remote connection. */
import { useEffect, useId } from 'react';
import type { TreeOperationView } from '#api/tree/tree-operations.ts';
import { requestRate } from '#base/limits.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useFormats } from '../../shared/text/use-formats.ts';

const rates = [500, 2_000, 10_000, requestRate.default];

export const stepLabels = {
  reading: 'bulk.reading',
  backup: 'bulk.backup',
  looking: 'bulk.scanning',
  saving: 'undo.saving',
  writing: 'bulk.writing',
  comparing: 'bulk.comparing',
  deleting: 'bulk.deleting',
  starting: 'remoteTree.starting',
} as const;

export function ReadProgress({ view }: { readonly view: TreeOperationView | null }) {
  const t = useTranslate();
  const { count } = useFormats();
  const { done, total, step } = view ?? { done: 0, total: 0, step: 'reading' };
  const label = t(stepLabels[step]);
  return (
    <div className="flex flex-col gap-1.5">
      <ProgressBar label={label} done={total === 0 ? null : done / total} />
      <p className="text-xs text-ink-2">
        {label} {total > 0 && t('bulk.progress', { done: count(done), total: count(total) })}
      </p>
    </div>
  );
}

/** Applies at once, also to running operations. */
export function RateLimit() {
  const t = useTranslate();
  const { count } = useFormats();
  const id = useId();
  const { state, send } = useCommand('tree.limitRate');
  useEffect(() => {
    void send({ perSecond: null });
  }, [send]);
  const current = state.kind === 'done' ? state.value.perSecond : null;
  return (
    <div className="text-xs text-ink-2">
      <label htmlFor={id} className="flex flex-wrap items-center gap-x-2 gap-y-1">
        {t('remoteTree.rate')}
        <span className="w-28">
          <Select
            id={id}
            value={current ?? ''}
            onChange={({ target }) => void send({ perSecond: Number(target.value) })}
          >
            {current === null && <option value="" />}
            {[...new Set([...rates, current ?? requestRate.default])].map((rate) => (
              <option key={rate} value={rate}>
                {count(rate)}
              </option>
            ))}
          </Select>
        </span>
      </label>
      <CommandError state={state} />
    </div>
  );
}
