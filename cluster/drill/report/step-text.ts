/** Describes a method step for the solution shown with a drill's briefing. */
import type { LocalText } from '../../api/drills.ts';
import { reportMessages } from '../../base/i18n/messages/report.en.ts';
import { faultCatalogue } from '../../fault/catalogue.ts';
import type { MethodStep } from '../drill-steps.ts';
import { composeBilingual } from '../localize.ts';

export function stepText(step: MethodStep): LocalText {
  const usual =
    'fault' in step ? faultCatalogue[step.fault.kind].what : `${step.command} ${JSON.stringify(step.with)}`;
  const what = step.name ?? usual;
  const target = 'fault' in step && step.name === undefined ? ` (${step.target})` : '';
  return composeBilingual((translate) =>
    reportMessages.methodStep({ delay: step.after, step: translate(what) + target }),
  );
}
