/** Buttons that end the drill early after confirmation: with a score, or aborted without one. */
import type { DrillRunView } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { ConfirmButton } from '../../shared/commands/confirm-button.tsx';

export function EndSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  if (run.phase === 'debriefing' || run.phase === 'finished') return null;
  const hasRecovered = run.phase === 'holding';
  return (
    <footer className="flex justify-between gap-2 border-t border-line px-1 py-2">
      <AbortButton tone="quiet" />
      {run.operator === 'person' && (
        <ConfirmButton
          name="drill.finish"
          input={{}}
          tone="quiet"
          label={t(hasRecovered ? 'giveUp.finish' : 'giveUp.start')}
          question={t(hasRecovered ? 'giveUp.finishPrompt' : 'giveUp.prompt')}
          disabled={run.alert === null}
        />
      )}
    </footer>
  );
}

export function AbortButton(props: { readonly tone?: 'quiet'; readonly disabled?: boolean }) {
  const t = useTranslate();
  return (
    <ConfirmButton
      name="drill.abort"
      input={{}}
      label={t('abort.start')}
      question={t('abort.prompt')}
      {...props}
    />
  );
}
