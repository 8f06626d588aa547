/** Buttons that end the drill early after confirmation: give up with a score, or abort without one. */
import { useState } from 'react';
import type { DrillRunView } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';

const endings = {
  'drill.finish': { title: 'giveUp.start', prompt: 'giveUp.prompt', confirm: 'giveUp.confirm' },
  'drill.abort': { title: 'abort.start', prompt: 'abort.prompt', confirm: 'abort.confirm' },
} as const;
type Ending = keyof typeof endings;

export function EndSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const [ending, setEnding] = useState<Ending | null>(null);
  if (run.phase === 'debriefing' || run.phase === 'finished') return null;
  return (
    <footer className="border-t border-line px-3 py-2">
      {ending === null ? (
        <div className="-mx-2 flex justify-between gap-2">
          <Button changes tone="quiet" onClick={() => setEnding('drill.abort')}>
            {t('abort.start')}
          </Button>
          {run.operator === 'person' && (
            <Button
              changes
              tone="quiet"
              disabled={run.alert === null}
              onClick={() => setEnding('drill.finish')}
            >
              {t('giveUp.start')}
            </Button>
          )}
        </div>
      ) : (
        <Confirmation ending={ending} onCancel={() => setEnding(null)} />
      )}
    </footer>
  );
}

function Confirmation({ ending, onCancel }: { readonly ending: Ending; readonly onCancel: () => void }) {
  const t = useTranslate();
  const { state, send } = useCommand(ending);
  const { title, prompt, confirm } = endings[ending];
  return (
    <section aria-label={t(title)}>
      <p className="mb-2">{t(prompt)}</p>
      <div className="flex gap-2">
        <Button changes tone="danger" disabled={state.kind === 'running'} onClick={() => void send({})}>
          {t(confirm)}
        </Button>
        <Button autoFocus onClick={onCancel}>
          {t('abort.cancel')}
        </Button>
      </div>
      <CommandError state={state} className="mt-1.5" />
    </section>
  );
}
