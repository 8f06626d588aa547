/** The next step of the repair. Undoing an injection and starting again come second. */

import { Undo2 } from 'lucide-react';
import type { FaultKind } from '../../../cluster/api/faults/faults.ts';
import type { NextStep } from '../../../cluster/api/recovery/next-step.ts';
import { termText } from '../../../cluster/i18n/message.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { CommandButton } from '../command-button.tsx';
import { useActiveFaults } from '../frame/use-active-faults.ts';
import { NextStepView } from '../next-step/next-step-view.tsx';
import { StartAgain } from '../next-step/start-again.tsx';

const fileFaults: readonly FaultKind[] = ['deleteFiles', 'flipBits', 'tearTail'];

export function RepairSection({ step }: { readonly step: NextStep }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { faults } = useActiveFaults();
  return (
    <div className="max-h-[70%] shrink-0 overflow-y-auto border-t border-line px-3 pt-2 pb-1">
      <NextStepView step={step} />
      <div className="-mx-2.5 mt-0.5 flex flex-wrap items-start text-xs [&_button]:text-xs">
        {faults.map(({ id, request }) => (
          <CommandButton
            key={id}
            name="fault.heal"
            input={{ id }}
            tone="quiet"
            icon={<Undo2 size="0.75rem" aria-hidden />}
          >
            {t('repair.undo', { fault: localize(termText(request.fault.kind)) })}
          </CommandButton>
        ))}
        {step.kind !== 'reset' && <StartAgain />}
      </div>
      {faults.some(({ request }) => fileFaults.includes(request.fault.kind)) && (
        <p className="text-2xs text-ink-3">{t('repair.quitUndoes')}</p>
      )}
    </div>
  );
}
