/** API commands for manual recovery. */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { directoryAction } from '../faults/faults.ts';
import { member } from '../member-id.ts';
import {
  copiesComparison,
  copiesSelection,
  exportedHistory,
  recoveredDirectory,
} from '../outage/data-copies.ts';
import { lostWrites } from './lost-writes.ts';
import {
  manualConfirmation,
  rebuildRequest,
  rebuildSource,
  rebuildSummary,
  recoveryOutcome,
  recoveryPreview,
  recoveryScan,
} from './recovery.ts';

/** `archived` lists the folders with the old files, and `unavailable` the servers that did not join. */
const serverRecovery = copiesComparison.extend({
  archived: z.array(z.string()),
  unavailable: z.array(member),
  lostWrites: lostWrites.optional(),
});

export const recoveryCommands = {
  'recovery.inspect': {
    description: 'Reads every member’s data directory. Members may be running.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 15,
    input: z.object({}),
    output: recoveryScan,
  },
  'recovery.plan': {
    description: 'Previews what a forced recovery from this survivor would keep and lose.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 15,
    input: z.object({ survivor: member.nullable() }),
    output: recoveryPreview,
  },
  'recovery.planRebuild': {
    description: 'Previews a rebuild of the ensemble from a backup.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 30,
    input: rebuildSource,
    output: rebuildSummary,
  },
  'recovery.rebuild': {
    description: 'Rebuilds the ensemble from a backup, as planned, and waits for a leader.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    timeoutMinutes: 30,
    input: rebuildRequest,
    output: rebuildSummary,
  },
  'recovery.read': {
    description: 'Lists the manual checks that the operator has confirmed.',
    access: 'read',
    input: z.object({}),
    output: z.array(manualConfirmation),
  },
  'recovery.vouch': {
    description: 'Confirms or withdraws a manual check, such as that a disk is permanently lost.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({ about: manualConfirmation.shape.about, given: z.boolean() }),
    output: z.null(),
  },
  'directory.modify': {
    description: 'Changes a stopped member’s files, without safety checks. Only in drills.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    timeoutMinutes: 10,
    input: directoryAction,
    output: z.object({ what: displayText }),
  },
  'recovery.run': {
    description: 'Stops all members, forces the planned recovery and waits until the survivor leads.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 15,
    input: z.object({ plan: z.string() }),
    output: recoveryOutcome,
  },
  'recovery.compare': {
    description:
      'Compares the data files of all ZooKeeper servers. `lastEpoch` is the epoch of the last zxid of `member`.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 15,
    input: z.object({ member: member.optional() }),
    output: copiesComparison.extend({ lastEpoch: z.string().nullable() }),
  },
  'recovery.planServers': {
    description: 'Previews a recovery from the files of all ZooKeeper servers.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 15,
    input: z.object({ survivor: member }),
    output: serverRecovery,
  },
  'recovery.runServers': {
    description: 'Installs the planned recovery on all ZooKeeper servers and waits for a leader.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    timeoutMinutes: 30,
    input: z.object({ survivor: member, plan: z.string() }),
    output: serverRecovery,
  },
  'copies.select': {
    description: 'Selects a history and a point in time in opened data directories.',
    access: 'read',
    timeoutMinutes: 30,
    input: copiesSelection,
    output: z.null(),
  },
  'copies.save': {
    description: 'Writes the selected state of opened data directories to a new folder.',
    access: 'read',
    timeoutMinutes: 30,
    input: z.object({ folder: z.string(), plan: z.string() }),
    output: recoveredDirectory.extend({ exported: z.array(exportedHistory) }),
  },
  'copies.close': {
    description: 'Closes the console of opened data directories.',
    access: 'read',
    input: z.object({}),
    output: z.null(),
  },
} as const;
