/** Button that aborts the drill after confirmation. */
import { useState } from 'react';
import type { DrillRunView } from '../../../../cluster/api/drills.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { CommandError } from '../../command-error.tsx';
import { useCommand } from '../../use-command.ts';

export function AbortSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const [isConfirming, setConfirming] = useState(false);
  const { state, send } = useCommand('drill.abort');
  if (run.phase === 'debriefing' || run.phase === 'finished') return null;
  return (
    <footer className="border-t border-line px-3 py-2">
      {isConfirming ? (
        <section aria-label={t('abort.start')}>
          <p className="mb-2">{t('abort.prompt')}</p>
          <div className="flex gap-2">
            <Button changes tone="danger" disabled={state.kind === 'running'} onClick={() => void send({})}>
              {t('abort.confirm')}
            </Button>
            <Button autoFocus onClick={() => setConfirming(false)}>
              {t('abort.cancel')}
            </Button>
          </div>
          <CommandError state={state} className="mt-1.5" />
        </section>
      ) : (
        <Button changes tone="quiet" className="-ml-2" onClick={() => setConfirming(true)}>
          {t('abort.start')}
        </Button>
      )}
    </footer>
  );
}
