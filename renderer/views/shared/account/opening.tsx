/** The lines below the headline of an account: the reason, then the time of the failure and the present state. */
import { TriangleAlert } from 'lucide-react';
import type { AccountOpening } from '#api/history/timeline.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useIsReplay } from '../context/replay-context.tsx';
import { useAge } from '../text/use-age.ts';
import { useFormats } from '../text/use-formats.ts';

export function Opening({ opening, atMs }: { readonly opening: AccountOpening; readonly atMs: number }) {
  const t = useTranslate();
  const localize = useLocalize();
  const ageOf = useAge();
  const time = useFormats().time(atMs);
  const isPast = useIsReplay();
  const { reason, state, isResolved, stoppedAtMs } = opening;
  const color = isResolved ? 'text-ink' : stoppedAtMs === null ? 'text-warn' : 'text-bad';
  return (
    <div className="-mt-0.5 text-xs leading-4">
      <p>{localize(reason)}</p>
      <p>
        <span className="text-ink-2">{isPast ? time : t('account.when', { time, age: ageOf(atMs) })}</span>{' '}
        <span className={classNames('font-semibold', color)}>{localize(state)}</span>
      </p>
    </div>
  );
}

/** The losses that the headline does not state. */
export function OtherLosses({ opening }: { readonly opening: AccountOpening }) {
  const localize = useLocalize();
  return (
    <ul className="text-xs leading-4 font-medium text-bad empty:hidden">
      {opening.otherLosses.map((text) => (
        <li key={String(text)} className="flex gap-1.5">
          <TriangleAlert size="0.75rem" className="mt-0.5 shrink-0" aria-hidden />
          {localize(text)}
        </li>
      ))}
    </ul>
  );
}
