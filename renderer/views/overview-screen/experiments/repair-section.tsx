/** The next step of the repair. Undoing an injection and starting again are one click away. */

import { Ellipsis, Undo2 } from 'lucide-react';
import type { FaultKind } from '#api/faults/faults.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { termText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { Popover } from '#renderer/ui/popover.tsx';
import { useActiveFaults } from '../../frame/use-active-faults.ts';
import { CommandButton } from '../../shared/commands/command-button.tsx';
import { NextStepView } from '../../shared/next-step/next-step-view.tsx';
import { StartAgain } from '../../shared/next-step/start-again.tsx';

const fileFaults: readonly FaultKind[] = ['deleteFiles', 'flipBits', 'tornWrite'];

export function RepairSection({ step }: { readonly step: NextStep }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { faults } = useActiveFaults();
  return (
    <div className="flex max-h-1/2 shrink-0 items-start justify-between overflow-y-auto border-t border-line py-1 pr-1 pl-3">
      <NextStepView step={step} />
      <Popover
        label={t('repair.others')}
        align="end"
        trigger={
          <IconButton label={t('repair.others')}>
            <Ellipsis size="1rem" aria-hidden />
          </IconButton>
        }
      >
        <div className="flex flex-col items-start gap-1">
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
          <StartAgain />
          {faults.some(({ request }) => fileFaults.includes(request.fault.kind)) && (
            <p className="px-2.5 text-xs text-ink-3">{t('repair.quitUndoes')}</p>
          )}
        </div>
      </Popover>
    </div>
  );
}
