/** Result of "Heal everything": counts, faults that could not be healed, and failed checks. */
import { CircleAlert, CircleCheck } from 'lucide-react';
import type { HealReport } from '#api/faults/faults.ts';
import type { DisplayText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';

export function HealResult({ report }: { readonly report: HealReport }) {
  const t = useTranslate();
  const localize = useLocalize();
  const failedProbes = report.probes.filter(({ ok }) => !ok);
  const isClean = failedProbes.length === 0 && report.stuck.length === 0;
  const Icon = isClean ? CircleCheck : CircleAlert;
  return (
    <div role="status" className="flex gap-2">
      <Icon size="1rem" className={`mt-0.5 shrink-0 ${isClean ? 'text-ok' : 'text-bad'}`} aria-hidden />
      <div className="min-w-0">
        <p className="font-medium">
          {isClean
            ? t('activeFaults.healed', { count: report.healed.length })
            : t('activeFaults.problemsRemain', { count: failedProbes.length + report.stuck.length })}
        </p>
        <p className="text-ink-2">{t('activeFaults.checks', { count: report.probes.length })}</p>
        <ul className="mt-1 flex flex-col gap-1">
          {report.stuck.map(({ id, reason }) => (
            <RemainingProblem key={id} what={t('activeFaults.stuck', { id })} found={reason} />
          ))}
          {failedProbes.map(({ what, found }) => (
            <RemainingProblem key={String(what)} what={localize(what)} found={found} />
          ))}
        </ul>
      </div>
    </div>
  );
}

function RemainingProblem(props: { readonly what: string; readonly found: DisplayText }) {
  return (
    <li>
      {props.what}{' '}
      <span className="text-xs text-ink-3">
        <ServerText text={props.found} />
      </span>
    </li>
  );
}
