/** Lists the faults that were removed with the ensemble of an aborted run. */

import type { DrillReport } from '#api/drills/drill-report.ts';
import type { LocalText } from '#api/drills/drills.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import { localTextOn } from '../localize.ts';

export function describeRemovedFaults({ engine, result, faults }: DrillReport): readonly LocalText[] {
  if (result !== 'aborted') return [];
  return faults
    .filter(({ state }) => state !== 'healed')
    .map(({ members, request }) => {
      const fault = faultCatalogue[request.fault.kind].texts.what;
      return localTextOn(
        engine,
        reportMessages.faultOnMembers({ members: members.join(', '), count: members.length, fault }),
      );
    });
}
