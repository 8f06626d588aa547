/** Describes a method step for the solution shown with a drill's briefing. */

import type { LocalText } from '#api/drills/drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import type { MethodStep } from '../drill-steps.ts';
import { composeOn } from '../localize.ts';

export function describeMethodStep(step: MethodStep, engine: EngineName): LocalText {
  const fallback =
    'fault' in step
      ? faultCatalogue[step.fault.kind].texts.what
      : `${step.command} ${JSON.stringify(step.with)}`;
  const label = step.name ?? fallback;
  const target = 'fault' in step && step.name === undefined ? ` (${step.target})` : '';
  return composeOn(engine, (translate) =>
    reportMessages.methodStep({ delay: step.after, step: translate(label) + target }),
  );
}
