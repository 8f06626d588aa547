/** Lists background jobs from all clients, with a cancel button where cancelling is safe. */

import type { RunningJobView as Work } from '#api/jobs.ts';
import { asTitle, termText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { useFormats } from '../text/use-formats.ts';
import { useCommand } from './use-command.ts';
import { useQuery } from './use-query.ts';

/** Shorter jobs are hidden to avoid flicker. */
const shownAfterMs = 1_500;

/** `except` is a job kind that the screen already displays. */
export function RunningJobs({ except }: { readonly except?: string }) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const { query } = useQuery('work.list', {}, { everyMs: 1_000 });
  const jobs = (query.last?.value ?? []).filter(
    ({ kind, startedAtMs }) => kind !== except && nowMs - startedAtMs >= shownAfterMs,
  );
  if (jobs.length === 0) return null;
  return (
    <ul aria-label={t('work.title')} className="rounded-lg border border-line bg-surface">
      {jobs.map((job) => (
        <JobRow key={job.id} job={job} nowMs={nowMs} />
      ))}
    </ul>
  );
}

function JobRow({ job, nowMs }: { readonly job: Work; readonly nowMs: number }) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const { state, send } = useCommand('work.end');
  const { progress } = job;
  const localize = useLocalize();
  const label = job.isPreview === true ? t('work.preview') : localize(asTitle(termText(job.kind)));
  return (
    <li className="flex h-9 items-center gap-3 px-3">
      <span className="whitespace-nowrap">{label}</span>
      <ProgressBar
        label={label}
        done={progress === null ? null : progress.done / Math.max(1, progress.total)}
      />
      <span className="text-xs whitespace-nowrap text-ink-3">{elapsed(nowMs - job.startedAtMs)}</span>
      {job.mayEnd && (
        <Button changes disabled={state.kind === 'running'} onClick={() => void send({ id: job.id })}>
          {t('work.end')}
        </Button>
      )}
    </li>
  );
}
