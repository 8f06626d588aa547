/** The ways to the accounts that are not shown. A loss stays in view until the user dismisses it. */

import { ChevronLeft, ChevronRight, type LucideIcon } from 'lucide-react';
import type { FailureAccount } from '#api/history/accounts.ts';
import { clockTime } from '#base/timestamp.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { CommandButton } from '../../shared/commands/command-button.tsx';
import { hasLostData } from '../../shared/commands/use-failures.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

interface Props {
  readonly failures: readonly FailureAccount[];
  readonly onShow: (id: number) => void;
}

function firstLoss(failure: FailureAccount) {
  const { losses, data, clients } = failure.account.summary;
  return losses[0] ?? (hasLostData(failure) ? data : clients);
}

/** Lost data comes before lost sessions. */
export function UndismissedLosses({ failures, onShow }: Props) {
  const t = useTranslate();
  const localize = useLocalize();

  const losses = failures
    .filter(({ account }) => account.hasUndismissedLoss)
    .sort((a, b) => Number(hasLostData(b)) - Number(hasLostData(a)));
  if (losses.length === 0) return null;
  return (
    <ul
      aria-label={t('account.undismissed')}
      className="max-h-15 overflow-y-auto rounded-md bg-bad-soft py-0.5 pl-2.5 text-xs text-bad"
    >
      {losses.map((failure) => (
        <li key={failure.id} className="flex items-center justify-between">
          <button
            type="button"
            className="line-clamp-1 min-h-6 text-left hover:underline"
            onClick={() => onShow(failure.id)}
          >
            {clockTime(failure.atMs)} · {localize(firstLoss(failure))}
          </button>
          <DismissButton failure={failure} />
        </li>
      ))}
    </ul>
  );
}

/** `failures` are in the order of their occurrence. */
export function Neighbours({ failures, shown, onShow }: Props & { readonly shown: FailureAccount }) {
  const t = useTranslate();
  const index = failures.indexOf(shown);
  if (failures.length < 2) return null;
  const arrow = (failure: FailureAccount | undefined, label: string, Icon: LucideIcon) => (
    <IconButton label={label} disabled={failure === undefined} onClick={() => failure && onShow(failure.id)}>
      <Icon size="1rem" aria-hidden />
    </IconButton>
  );
  return (
    <div className="mt-1 flex shrink-0 items-center text-xs text-ink-3">
      {arrow(failures[index - 1], t('account.earlier'), ChevronLeft)}
      {`${index + 1}/${failures.length}`}
      {arrow(failures[index + 1], t('account.later'), ChevronRight)}
    </div>
  );
}

export function DismissButton({ failure }: { readonly failure: FailureAccount }) {
  const t = useTranslate();
  const { read } = useOperations();
  return (
    <CommandButton
      name="account.dismiss"
      input={{ id: failure.id }}
      onDone={() => void read('account.list', { run: null })}
    >
      {t('account.dismiss')}
    </CommandButton>
  );
}
