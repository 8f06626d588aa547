/** The bar above the Overview. It says what Muster is until the first failure, and then holds the experiments. */

import { lazy, useEffect, useRef, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import { ModeSwitch } from '../../frame/mode-switch.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useNextStep } from '../../shared/next-step/use-next-step.ts';
import { TextWithTerms } from '../../shared/text/term.tsx';
import { TitleButtons } from './experiment-buttons.tsx';
import { isIntroduction } from './introduction.tsx';
import { TrafficChoice } from './traffic-choice.tsx';
import type { ShownFailure } from './use-shown-failure.ts';

const FaultDialog = lazy(async () => ({ default: (await import('./fault-dialog.tsx')).FaultDialog }));

export function ExperimentsBar({ account }: { readonly account: ShownFailure }) {
  const t = useTranslate();
  const setting = useCommand('autopilot.set');
  const bar = useRef<HTMLElement>(null);
  const moreButton = useRef<HTMLButtonElement>(null);
  const [isChoosing, setChoosing] = useState(false);
  const close = () => setChoosing(false);
  const isFirst = isIntroduction(account, useNextStep());
  const isStarting = account.experiment?.stage.kind === 'starting';
  // The button of a question disappears when it is pressed, and the keyboard would lose its place.
  useEffect(() => {
    if (isStarting && document.activeElement === document.body) bar.current?.focus();
  }, [isStarting]);
  return (
    <section
      ref={bar}
      tabIndex={-1}
      aria-label={t('experiment.title')}
      className="flex min-h-10 shrink-0 flex-wrap items-center gap-1 rounded-lg border border-line bg-surface px-1.5 py-1 outline-none"
    >
      {isFirst ? (
        <p className="min-w-72 flex-1 px-1.5 font-medium">
          <TextWithTerms text={t('help.purpose')} />
        </p>
      ) : (
        <TitleButtons />
      )}
      <Button
        ref={moreButton}
        tone="quiet"
        className="mr-auto px-1.5! text-xs!"
        onClick={() => setChoosing(true)}
      >
        {t('experiment.moreFaults')}
      </Button>
      {isChoosing && (
        <DialogBoundary onClose={close}>
          <FaultDialog returnTo={moreButton} onClose={close} />
        </DialogBoundary>
      )}
      {!isFirst && <TrafficChoice />}
      <span aria-hidden className="px-0.5 text-xs text-ink-3 @max-5xl:hidden">
        {t('experiment.repair')}
      </span>
      <ModeSwitch setting={setting} />
      <CommandError state={setting.state} className="w-full px-1.5 text-xs" />
    </section>
  );
}
