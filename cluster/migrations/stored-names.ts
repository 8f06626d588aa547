/** Gives the JSON that versions up to 0.10.0 stored the names of the manual. */

import * as old from './former-names.ts';
import { presentMessageKey } from './message-keys.ts';
import { renamer } from './rename.ts';

export const withPresentNames = renamer({
  fields: [
    ...old.commandFields,
    [['members'], { standing: 'membership' }],
    [['removed'], { place: 'endpoints' }],
    [['finding', 'reasons'], { words: 'lastOutput' }],
    [['drill'], { grounding: 'sources' }],
    [['facts'], { trouble: 'finding' }],
  ],
  values: [
    ...old.commandValues,
    // In a drill file, `alertRaised` has always meant the alert of a finding.
    [['timeline.kind', 'events.kind'], { ...old.events, alertRaised: 'drillAlertRaised' }],
    [['finding.kind', 'reasons.kind', 'facts.finding'], old.findings],
    [['facts.fault'], old.faultKinds],
    [['unsafe.kind'], old.unsafeActions],
    [['consequenceOf'], old.causes],
    [['root.autopilot'], old.policies],
    [['drill.mode'], old.drillModes],
    [['request.serverList'], old.serverLists],
    [['membership'], { making: 'creating' }],
    [['step'], { removeSeat: 'removeMember' }],
    [['owed.kind'], { endZombie: 'stopRemovedMember' }],
    [
      ['page'],
      {
        'damaged-log': 'corrupt-log',
        'zookeeper-damaged-log': 'zookeeper-corrupt-log',
        'zookeeper-damaged-snapshot': 'zookeeper-corrupt-snapshot',
      },
    ],
    [['code'], { removedSeat: 'removedMember' }],
  ],
  messageKey: presentMessageKey,
});
