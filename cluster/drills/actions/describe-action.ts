/** Describes an operator's command and identifies the members that it affects. */

import { z } from 'zod';
import type { CommandInput } from '#api/commands.ts';
import type { LocalText } from '#api/drills/drills.ts';
import { actionRequest, changeRequest } from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { serverFileCommands } from '#api/ensemble/server-files.ts';
import { type SettingsUpdate, settingsUpdate } from '#api/ensemble/settings.ts';
import { componentRepair, directoryAction } from '#api/faults/faults.ts';
import { importRequest, restoreRequest } from '#api/recovery/backups.ts';
import { rebuildSource } from '#api/recovery/recovery.ts';
import { treeOperationRequest } from '#api/tree/tree-operations.ts';
import { applicationAction } from '#api/workload/applications.ts';
import type { DisplayText } from '#i18n/message.ts';
import { applicationMessages } from '#i18n/messages/application.en.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { zookeeperDrillsMessages } from '#i18n/messages/zookeeper-drills.en.ts';
import { isScoredCommand } from '../command-properties.ts';
import { deleteLogsCommand } from '../drill-steps.ts';
import { localTextOn } from '../localize.ts';
import { isMemberHealthy } from '../members.ts';

export interface ExecutedCommand {
  readonly command: string;
  /** With variables resolved. */
  readonly input: unknown;
  readonly outcome: 'done' | 'refused';
  /** The reason for a rejection. */
  readonly problem: DisplayText | null;
}

export interface DescribedAction {
  readonly text: LocalText;
  readonly members: readonly number[];
  /** The previously healthy members whose process or files the command affected. */
  readonly disturbed: readonly number[];
}

interface Description {
  readonly text: DisplayText;
  readonly member?: number | null;
  /** The command stops or removes the member, or destroys its data. */
  readonly isDisruptive?: boolean;
}

type Describer = (input: unknown) => Description | null;

const describers = new Map<string, Describer>([
  ['member.start', memberCommand(drillMessages.startMember)],
  ['member.resume', memberCommand(drillMessages.resumeMember)],
  ['member.stop', memberCommand(drillMessages.stopMember, { isDisruptive: true })],
  ['member.kill', memberCommand(drillMessages.killMember, { isDisruptive: true })],
  ['member.pause', memberCommand(drillMessages.pauseMember, { isDisruptive: true })],
  ['member.restart', memberCommand(drillMessages.restartMember, { isDisruptive: true })],
  ['change.start', withInput(z.object({ change: changeRequest }), ({ change }) => describeChange(change))],
  ['action.run', withInput(z.object({ action: actionRequest }), ({ action }) => describeRaftAction(action))],
  ['component.repair', withInput(componentRepair, describeRepair)],
  ['directory.modify', withInput(directoryAction, describeDirectoryAction)],
  [
    'session.expire',
    withInput(z.object({ session: z.string() }), ({ session }) => ({
      text: drillMessages.expireSession({ session: toHex(session) }),
    })),
  ],
  ['serverFile.write', serverFileCommand(zookeeperDrillsMessages.editFile)],
  ['serverFile.moveAside', serverFileCommand(zookeeperDrillsMessages.moveFileAside)],
  [
    'serverFile.copyFrom',
    withInput(serverFileCommands['serverFile.copyFrom'].input, (input) => ({
      text: zookeeperDrillsMessages.copyFileFrom(input),
      member: input.member,
    })),
  ],
  ['serverFile.moveBack', serverFileCommand(zookeeperDrillsMessages.moveFileBack)],
  ['serverFile.makeWritable', serverFileCommand(zookeeperDrillsMessages.makeFileWritable)],
  ['serverFile.set', withInput(serverFileCommands['serverFile.set'].input, describeProperty)],
  // Changes that are detected in a shell and have no equivalent in the console.
  ['shell.copyDatabase', memberCommand(drillMessages.copyDatabase)],
  [deleteLogsCommand.name, memberCommand(zookeeperDrillsMessages.deleteLogs)],
  ['shell.changeDataFile', serverFileCommand(zookeeperDrillsMessages.editFile)],
  ['shell.changePermissions', memberCommand(drillMessages.changePermissions)],
  ['shell.setZnode', znodeCommand(drillMessages.setZnode)],
  ['shell.deleteZnode', znodeCommand(drillMessages.deleteZnode)],
  ['shell.restoreSubtree', znodeCommand(drillMessages.restoreSubtree)],
  ['znode.create', znodeCommand(drillMessages.createZnode)],
  ['znode.createOn', znodeCommand(drillMessages.createZnode)],
  ['znode.set', znodeCommand(drillMessages.setZnode)],
  ['znode.setOn', znodeCommand(drillMessages.setZnode)],
  ['znode.delete', znodeCommand(drillMessages.deleteZnode)],
  ['znode.setAcl', znodeCommand(drillMessages.setAcl)],
  [
    'autopilot.set',
    withInput(z.object({ on: z.boolean() }), ({ on }) => ({
      text: on ? drillMessages.enableAutopilot : drillMessages.disableAutopilot,
    })),
  ],
  ['change.continue', () => ({ text: drillMessages.continueChange })],
  ['change.abort', () => ({ text: drillMessages.abortChange })],
  ['archive.prune', () => ({ text: drillMessages.pruneArchive })],
  ['work.end', () => ({ text: drillMessages.cancelJob })],
  ['identity.add', () => ({ text: drillMessages.addCredentials })],
  ['identity.forget', () => ({ text: drillMessages.removeCredentials })],
  ['workload.refresh', () => ({ text: drillMessages.refreshServerList })],
  ['workload.control', withInput(applicationAction, describeApplicationAction)],
  ['recovery.runServers', () => ({ text: drillMessages.forceRecovery })],
  ['recovery.run', () => ({ text: drillMessages.forceRecovery })],
  [
    'recovery.rebuild',
    withInput(rebuildSource, ({ backup }) => ({ text: drillMessages.rebuildFromBackup({ backup }) })),
  ],
  ['backup.restore', withInput(restoreRequest, describeRestore)],
  ['settings.change', withInput(settingsUpdate, describeSettings)],
  ['tree.begin', withInput(treeOperationRequest, describeTreeJob)],
  ['tree.setAcls', znodeCommand(drillMessages.setSubtreeAcls)],
  [
    'tree.import',
    withInput(importRequest, ({ path, subtree }) => ({
      text: drillMessages.importFile({ path: path ?? subtree ?? '/' }),
    })),
  ],
  [
    'backup.delete',
    withInput(z.object({ backup: z.string() }), (input) => ({ text: drillMessages.deleteBackup(input) })),
  ],
  ['backup.schedule', () => ({ text: drillMessages.scheduleBackups })],
  ['backup.import', () => ({ text: drillMessages.importBackup })],
]);

/** Null for unscored commands. `ensemble` is the state just before the command. */
export function describeOperatorAction(
  { command, input }: ExecutedCommand,
  ensemble: EnsembleView,
): DescribedAction | null {
  if (!isScoredCommand(command)) return null;
  const description = describers.get(command)?.(input) ?? null;
  if (description === null) return describeByName(command, input);
  const { text, member = null, isDisruptive = false } = description;
  const members = member === null ? [] : [member];
  return {
    text: localTextOn(ensemble.engine, text),
    members,
    disturbed: members.filter((id) => isDisruptive && isMemberHealthy(ensemble, id)),
  };
}

function withInput<Input>(schema: z.ZodType<Input>, describe: (input: Input) => Description): Describer {
  return (input) => {
    const parsed = schema.safeParse(input);
    return parsed.success ? describe(parsed.data) : null;
  };
}

function memberCommand(message: typeof drillMessages.startMember, { isDisruptive = false } = {}): Describer {
  return withInput(z.object({ member: z.number() }), (input) => ({
    ...input,
    text: message(input),
    isDisruptive,
  }));
}

function znodeCommand(message: typeof drillMessages.createZnode): Describer {
  return withInput(z.object({ path: z.string() }), (input) => ({ text: message(input) }));
}

function serverFileCommand(message: typeof zookeeperDrillsMessages.editFile): Describer {
  return withInput(z.object({ member: z.number(), path: z.string() }), (input) => ({
    text: message(input),
    member: input.member,
  }));
}

function describeProperty({ value, ...property }: CommandInput<'serverFile.set'>): Description {
  const text =
    value === null
      ? zookeeperDrillsMessages.removeProperty(property)
      : zookeeperDrillsMessages.setProperty({ ...property, value });
  return { text, member: property.member };
}

function toHex(decimal: string): string {
  return `0x${BigInt(decimal).toString(16)}`;
}

function describeApplicationAction({
  action,
  process: name,
}: z.infer<typeof applicationAction>): Description {
  const message = {
    start: applicationMessages.startAction,
    stop: applicationMessages.stopAction,
    kill: applicationMessages.killAction,
  }[action];
  return { text: message({ name }) };
}

function describeChange(change: z.infer<typeof changeRequest>): Description {
  if (change.kind === 'add') return { text: drillMessages.addMember };
  const { kind, member } = change;
  if (kind === 'promote') return { text: drillMessages.promoteMember({ member }), member };
  const message = kind === 'remove' ? drillMessages.removeMember : drillMessages.replaceMember;
  return { text: message({ member }), member, isDisruptive: true };
}

function describeRaftAction(action: z.infer<typeof actionRequest>): Description {
  const member = action.kind === 'transfer' ? action.to : action.member;
  if (action.kind === 'campaign') return { text: drillMessages.startElection({ member }), member };
  if (action.kind === 'snapshot') return { text: drillMessages.takeSnapshots, member };
  if (member === null) return { text: drillMessages.transferLeadership };
  return { text: drillMessages.transferLeadershipTo({ member }), member };
}

function describeRepair({ component, member, client }: z.infer<typeof componentRepair>): Description {
  if (client !== undefined) return { text: drillMessages.stopClient({ client }), member };
  if (component === 'load') return { text: drillMessages.stopLoad, member };
  const name = {
    links: drillMessages.peerLinks,
    clientLinks: drillMessages.clientLinks,
    disk: drillMessages.disk,
    clock: drillMessages.clock,
    configuration: drillMessages.configuration,
    removedMembers: drillMessages.strayProcesses,
  }[component];
  if (member === null) return { text: drillMessages.repair({ component: name }) };
  return { text: drillMessages.repairOnMember({ component: name, member }), member };
}

function describeDirectoryAction({ operation, member }: z.infer<typeof directoryAction>): Description {
  const message = {
    archive: drillMessages.archiveDirectory,
    delete: drillMessages.deleteDirectory,
    copyFrom: drillMessages.overwriteDirectory,
    deleteNewestLog: drillMessages.deleteNewestLog,
    truncateLog: drillMessages.truncateLog,
    deleteSnapshots: drillMessages.deleteSnapshots,
  }[operation];
  return { text: message({ member }), member, isDisruptive: operation !== 'archive' };
}

function describeRestore({ backup, upTo, path: root }: z.infer<typeof restoreRequest>): Description {
  const path = root === '/' ? drillMessages.allZnodes : root;
  if (backup !== null) return { text: drillMessages.restoreFromBackup({ path, backup }) };
  return { text: drillMessages.restoreToZxid({ path, zxid: toHex(upTo ?? '0') }) };
}

function describeTreeJob(job: z.infer<typeof treeOperationRequest>): Description {
  if (job.kind === 'import') return { text: drillMessages.importFile({ path: job.path ?? '/' }) };
  if (job.kind === 'copy') {
    const message = job.move ? drillMessages.moveSubtree : drillMessages.copySubtree;
    return { text: message({ from: job.from, to: job.to }) };
  }
  // A local ensemble refuses an undo, so a drill has none to describe.
  const [path = '', ...rest] = job.kind === 'delete' ? job.paths : [];
  if (rest.length === 0) return { text: drillMessages.deleteSubtree({ path }) };
  return { text: drillMessages.deleteSubtrees({ path, count: rest.length }) };
}

function describeSettings(update: SettingsUpdate): Description {
  const names = Object.entries(update).flatMap(([name, value]) =>
    typeof value === 'object' && value !== null
      ? Object.keys(value).map((part) => `${name}.${part}`)
      : [name],
  );
  return { text: drillMessages.changeSettings({ names: names.join(', ') }) };
}

/** The fallback for commands without a message. */
function describeByName(command: string, input: unknown): DescribedAction {
  const fields = z.object({ member: z.number(), survivor: z.number() }).partial().safeParse(input);
  const members = fields.success ? [fields.data.member ?? [], fields.data.survivor ?? []].flat() : [];
  return {
    text: members.length === 0 ? command : `${command} ${members.join(', ')}`,
    members,
    disturbed: [],
  };
}
