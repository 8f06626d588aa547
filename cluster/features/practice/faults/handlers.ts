/** Command handlers for fault injection. */

import { ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type { FaultService } from './fault-service.ts';

export function faultHandlers(faults: FaultService) {
  return {
    partition: ({ groups }) => faults.partition(groups),
    heal: () => faults.healAll(),
    'fault.list': async () => ok([...faults.list()]),
    'fault.inject': (request) => faults.inject(request),
    'fault.plan': async (request) => ok(await faults.plan(request)),
    'fault.cutLinks': ({ links }) => faults.cutLinks(links),
    'fault.heal': ({ id }) => faults.heal(id),
    'component.repair': (request) => faults.repair(request),
    'faultSchedule.start': async (schedule) => faults.startSchedule(schedule),
    'faultSchedule.stop': async () => ok(await faults.schedule.stop()),
    'faultSchedule.read': async () => ok(faults.schedule.view()),
  } satisfies Handlers;
}
