/** API commands for fault injection. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { member } from '../member-id.ts';
import { znodePath } from '../tree/znode.ts';
import { directedLink, directedLinksMax, faultPlan, faultSchedule, scheduleView } from './fault-plans.ts';
import { componentRepair, faultRecord, faultRequest, healReport } from './faults.ts';

const memberWrite = {
  access: 'write',
  timeoutMinutes: 2,
  input: z.object({ member, path: znodePath, text: z.string().max(10_000).describe('The data, as text.') }),
  output: z.null(),
} as const;

export const faultCommands = {
  partition: {
    description: 'Cuts all links between groups of members. A member in no group is isolated.',
    access: 'write',
    drill: { isScriptable: true, isForbiddenToOperators: true },
    input: z.object({ groups: z.array(z.array(member).min(1)).min(1) }),
    output: z.null(),
  },
  heal: {
    description: 'Undoes all faults, without a report.',
    access: 'write',
    drill: { isScriptable: true, isForbiddenToOperators: true, changesServerFiles: true },
    timeoutMinutes: 3,
    input: z.object({}),
    output: z.null(),
  },
  'fault.list': {
    description: 'Lists the faults injected since startup, oldest first.',
    access: 'read',
    drill: { isScriptable: true, isForbiddenToOperators: true },
    input: z.object({}),
    output: z.array(faultRecord),
  },
  'fault.inject': {
    description: 'Injects a fault and waits until it takes effect.',
    access: 'write',
    drill: { isScriptable: true, isForbiddenToOperators: true, changesServerFiles: true },
    timeoutMinutes: 3,
    input: faultRequest,
    /** A path that selects several sessions injects one fault into each. */
    output: faultRecord.extend({ others: z.array(faultRecord).optional() }),
  },
  'fault.plan': {
    description: 'Previews the targets of a fault, or why it would be refused.',
    access: 'read',
    drill: { isScriptable: true, isForbiddenToOperators: true },
    input: faultRequest,
    output: faultPlan,
  },
  'fault.cutLinks': {
    description: 'Cuts exactly these directed links and restores all others.',
    access: 'write',
    drill: { isScriptable: true, isForbiddenToOperators: true },
    input: z.object({ links: z.array(directedLink).max(directedLinksMax) }),
    output: z.null(),
  },
  'fault.heal': {
    description: 'Undoes one fault, or all if the id is null, and verifies the result.',
    access: 'write',
    drill: { isScriptable: true, isForbiddenToOperators: true, changesServerFiles: true },
    timeoutMinutes: 3,
    input: z.object({ id: z.string().nullable() }),
    output: healReport,
  },
  'znode.createOn': {
    description: 'Creates a persistent znode as a new client of one member, once that member serves.',
    ...memberWrite,
    drill: { isScriptable: true },
  },
  'znode.setOn': {
    description: 'Sets a znode’s data as a new client of one member, once that member serves.',
    ...memberWrite,
    drill: { isScriptable: true },
  },
  'component.repair': {
    description:
      'Repairs links, client links, a disk, a clock or a configuration, or ends a load or a removed member’s process.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    timeoutMinutes: 3,
    input: componentRepair,
    output: z.object({ mended: z.array(displayText) }),
  },
  'faultSchedule.start': {
    description: 'Injects faults one at a time until it is stopped or all faults are undone.',
    access: 'write',
    drill: { isForbiddenToOperators: true },
    input: faultSchedule,
    output: scheduleView,
  },
  'faultSchedule.stop': {
    description: 'Stops the fault schedule and undoes its active fault.',
    access: 'write',
    drill: { isForbiddenToOperators: true },
    timeoutMinutes: 3,
    input: z.object({}),
    output: scheduleView.nullable(),
  },
  'faultSchedule.read': {
    description: 'Returns the current or last fault schedule, or null.',
    access: 'read',
    drill: { isForbiddenToOperators: true },
    input: z.object({}),
    output: scheduleView.nullable(),
  },
} as const;
