/** The ways to the accounts that are not shown. A loss stays in view until the user dismisses it. */

import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import { clockTime } from '../../../cluster/base/timestamp.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { IconButton } from '../../ui/button.tsx';
import { CommandButton } from '../command-button.tsx';
import { useOperations } from '../operations-context.tsx';
import { hasLostData } from '../use-failures.ts';
import { AccountSection } from './account-view.tsx';

interface Props {
  readonly failures: readonly FailureExplanation[];
  readonly onShow: (id: number) => void;
}

/** Lost data comes before lost sessions. */
export function UndismissedLosses({ failures, onShow }: Props) {
  const t = useTranslate();
  const localize = useLocalize();

  const losses = failures
    .filter(({ account }) => account?.hasUndismissedLoss)
    .sort((a, b) => Number(hasLostData(b)) - Number(hasLostData(a)));
  if (losses.length === 0) return null;
  return (
    <ul
      aria-label={t('account.undismissed')}
      className="max-h-24 overflow-y-auto rounded-md bg-bad-soft py-0.5 pl-2.5 text-xs text-bad"
    >
      {losses.map((failure) => (
        <li key={failure.id} className="flex items-center justify-between">
          <button
            type="button"
            className="line-clamp-2 min-h-6 text-left hover:underline"
            onClick={() => onShow(failure.id)}
          >
            {clockTime(failure.atMs)}{' '}
            {localize(failure.account?.answers[hasLostData(failure) ? 'data' : 'clients'] ?? '')}
          </button>
          <DismissButton failure={failure} />
        </li>
      ))}
    </ul>
  );
}

export function OtherFailures({ failures, onShow }: Props) {
  const t = useTranslate();
  const localize = useLocalize();
  return (
    <AccountSection title={t('account.others')}>
      {failures.map(({ id, atMs, sentences: [cause = ''] }) => (
        <li key={id}>
          <button
            type="button"
            className="min-h-6 text-left text-accent hover:underline"
            onClick={() => onShow(id)}
          >
            {clockTime(atMs)} {localize(cause)}
          </button>
        </li>
      ))}
    </AccountSection>
  );
}

/** `failures` are in the order of their occurrence. */
export function Neighbours({ failures, shown, onShow }: Props & { readonly shown: FailureExplanation }) {
  const t = useTranslate();
  const index = failures.indexOf(shown);
  const neighbours = [
    [failures[index - 1], 'account.earlier', ChevronLeft],
    [failures[index + 1], 'account.later', ChevronRight],
  ] as const;
  return neighbours.map(
    ([failure, label, Icon]) =>
      failure && (
        <IconButton key={label} label={t(label)} onClick={() => onShow(failure.id)}>
          <Icon size="1rem" aria-hidden />
        </IconButton>
      ),
  );
}

export function DismissButton({ failure }: { readonly failure: FailureExplanation }) {
  const t = useTranslate();
  const { read } = useOperations();
  return (
    <CommandButton
      name="explanation.dismiss"
      input={{ id: failure.id }}
      onDone={() => void read('explanation.list', { run: null })}
    >
      {t('account.dismiss')}
    </CommandButton>
  );
}
