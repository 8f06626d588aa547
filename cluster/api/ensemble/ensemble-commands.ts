/** API commands for the ensemble, its members and its settings. */
import { z } from 'zod';
import { ensembleEvent } from '../history/ensemble-event.ts';
import { member } from '../member-id.ts';
import { autopilotPolicy, autopilotView } from './autopilot.ts';
import {
  actionOutcome,
  actionPlan,
  actionRequest,
  changePlan,
  changeRequest,
  ensembleChange,
} from './changes.ts';
import { ensembleView } from './ensemble.ts';
import { settingsUpdate } from './settings.ts';

const memberCommand = { input: z.object({ member }), output: z.null() } as const;

export const ensembleCommands = {
  'ensemble.read': {
    description: 'Returns the members, their roles and the ensemble’s health.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({}),
    output: ensembleView,
  },
  'timeline.read': {
    description: 'Returns events.',
    access: 'read',
    /** Events after this sequence number, at most `eventsPerResponseMax`. */
    drill: { isScriptable: true },
    input: z.object({
      after: z.number().int().nonnegative(),
      isPaged: z
        .boolean()
        .optional()
        .describe('Of too many events, returns the oldest instead of the newest.'),
    }),
    output: z.array(ensembleEvent),
  },
  'member.start': {
    description: 'Starts a member.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    ...memberCommand,
  },
  'member.stop': {
    description: 'Shuts a member down cleanly and waits for it to exit.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    ...memberCommand,
  },
  'member.kill': {
    description: 'Kills a member with SIGKILL.',
    access: 'write',
    ...memberCommand,
    drill: { isScriptable: true },
  },
  'member.pause': {
    description: 'Suspends a member with SIGSTOP.',
    access: 'write',
    ...memberCommand,
    drill: { isScriptable: true },
  },
  'member.resume': {
    description: 'Resumes a member with SIGCONT.',
    access: 'write',
    ...memberCommand,
    drill: { isScriptable: true },
  },
  'member.restart': {
    description: 'Shuts a member down cleanly and starts it again.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    ...memberCommand,
  },
  'settings.change': {
    description: 'Changes the given settings. Some take effect at a member’s next start.',
    access: 'write',
    drill: { isScriptable: true },
    input: settingsUpdate,
    output: z.null(),
  },
  'autopilot.set': {
    description: 'Enables or disables one autopilot policy, or all if it is null.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({ policy: autopilotPolicy.nullable(), on: z.boolean() }),
    output: autopilotView,
  },
  'change.plan': {
    description: 'Previews a membership change, or the rest of the unfinished one if it is null.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ change: changeRequest.nullable() }),
    output: changePlan,
  },
  'change.start': {
    description:
      'Starts to add, promote, remove or replace a member. The ensemble’s `change` shows the progress.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    input: z.object({ change: changeRequest }),
    output: ensembleChange,
  },
  'change.continue': {
    description: 'Resumes a failed or interrupted membership change.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({}),
    output: ensembleChange,
  },
  'change.abort': {
    description: 'Abandons a failed or interrupted membership change.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({}),
    output: ensembleChange,
  },
  'action.plan': {
    description: 'Previews a leadership transfer, an election or a snapshot.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ action: actionRequest }),
    output: actionPlan,
  },
  'action.run': {
    description: 'Transfers leadership, starts an election or takes snapshots, and waits for the result.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    input: z.object({ action: actionRequest }),
    output: actionOutcome,
  },
} as const;
