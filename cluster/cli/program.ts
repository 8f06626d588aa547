/** Assembles the `muster` command tree. */

import { Command } from 'commander';
import { musterVersion } from '#base/version.ts';
import type { RunLine } from './drills/run-line.ts';
import { addOverview, helpLayout, wrapHelp } from './help.ts';
import { checkLocalPaths } from './local-paths.ts';
import { checkRepeatedOptions } from './repeated-options.ts';
import { muster } from './shared/wording.ts';

interface CommandModule {
  /** The commands that the module adds, with their aliases. */
  readonly names: readonly string[];
  load(): Promise<(program: Command, run: RunLine) => void>;
}

export const commandModules: readonly CommandModule[] = [
  { names: ['up'], load: async () => (await import('./ensemble/up.ts')).addUpCommand },
  { names: ['explain'], load: async () => (await import('./ensemble/explain.ts')).addExplainCommand },
  { names: ['test'], load: async () => (await import('./applications/test-command.ts')).addTestCommand },
  { names: ['status'], load: async () => (await import('./ensemble/status.ts')).addStatusCommand },
  {
    names: ['doctor', 'diagnose', 'runbook'],
    load: async () => (await import('./ensemble/doctor.ts')).addDoctorCommands,
  },
  { names: ['collect'], load: async () => (await import('./ensemble/collect.ts')).addCollectCommand },
  { names: ['autopilot'], load: async () => (await import('./ensemble/autopilot.ts')).addAutopilotCommand },
  {
    names: ['settings'],
    load: async () => (await import('./ensemble/change-settings.ts')).addSettingsCommand,
  },
  {
    names: ['certificates'],
    load: async () => (await import('./ensemble/certificates.ts')).addCertificatesCommand,
  },
  { names: ['connect'], load: async () => (await import('./ensemble/connect.ts')).addConnectCommand },
  {
    names: ['start', 'stop', 'kill', 'pause', 'resume'],
    load: async () => (await import('./member/members.ts')).addMemberCommands,
  },
  { names: ['restart'], load: async () => (await import('./recovery/restart.ts')).addRestartCommand },
  { names: ['member'], load: async () => (await import('./member/membership.ts')).addChangeCommands },
  {
    names: ['transfer', 'campaign', 'snapshot'],
    load: async () => (await import('./member/actions.ts')).addActionCommands,
  },
  {
    names: ['server'],
    load: async () => (await import('./member/server-files.ts')).addServerFileCommands,
  },
  {
    names: ['ls', 'get', 'stat', 'getacl'],
    load: async () => (await import('./znodes/read-znodes.ts')).addReadCommands,
  },
  { names: ['find'], load: async () => (await import('./znodes/find-znodes.ts')).addFindCommand },
  {
    names: ['create', 'set', 'rm'],
    load: async () => (await import('./znodes/write-znodes.ts')).addWriteCommands,
  },
  { names: ['setacl'], load: async () => (await import('./znodes/set-acl.ts')).addSetAclCommand },
  {
    names: ['cp', 'mv', 'diff'],
    load: async () => (await import('./znodes/copy-znodes.ts')).addCopyCommands,
  },
  { names: ['undo'], load: async () => (await import('./znodes/undo.ts')).addUndoCommand },
  { names: ['du'], load: async () => (await import('./znodes/usage.ts')).addUsageCommand },
  {
    names: ['session', 'watches'],
    load: async () => (await import('./znodes/sessions.ts')).addSessionCommands,
  },
  { names: ['requests'], load: async () => (await import('./requests/requests.ts')).addRequestsCommand },
  { names: ['drill'], load: async () => (await import('./drills/commands.ts')).addDrillCommands },
  { names: ['rehearse'], load: async () => (await import('./drills/rehearse.ts')).addRehearseCommand },
  {
    names: ['fault'],
    load: async () => (await import('./faults/faults.ts')).addFaultCommands,
  },
  { names: ['partition'], load: async () => (await import('./member/members.ts')).addPartitionCommand },
  { names: ['directory'], load: async () => (await import('./faults/directory.ts')).addDirectoryCommand },
  { names: ['workload'], load: async () => (await import('./faults/workload.ts')).addWorkloadCommands },
  {
    names: ['backup', 'export', 'import'],
    load: async () => (await import('./recovery/restore.ts')).addRestoreCommands,
  },
  {
    names: ['force-snapshot'],
    load: async () => (await import('./recovery/force-snapshot.ts')).addForceSnapshotCommand,
  },
  { names: ['recover'], load: async () => (await import('./recovery/recover.ts')).addRecoverCommand },
  {
    names: ['rebuild'],
    load: async () => (await import('./recovery/rebuild.ts')).addRebuildCommand,
  },
  { names: ['reset'], load: async () => (await import('./recovery/reset.ts')).addResetCommand },
  { names: ['archive'], load: async () => (await import('./recovery/archive.ts')).addArchiveCommands },
  { names: ['logs'], load: async () => (await import('./log/process-logs.ts')).addProcessLogsCommand },
  { names: ['log'], load: async () => (await import('./log/log.ts')).addLogCommand },
  { names: ['wal'], load: async () => (await import('./log/wal.ts')).addWalCommands },
  { names: ['check'], load: async () => (await import('./log/check.ts')).addCheckCommand },
];

/**
 * With a `commandName`, loads only the module that defines this command. `run` executes the commands typed at a
 * drill prompt.
 */
export async function createProgram(run: RunLine, commandName?: string): Promise<Command> {
  const program = new Command(muster())
    .description('Practise, inspect and recover ZooKeeper clusters.')
    .configureHelp(helpLayout())
    .version(musterVersion, '--version', 'print the version')
    // Lets `set --version 3` refer to the znode version.
    .enablePositionalOptions()
    // `runCli` prints usage errors in the same format as other errors.
    .configureOutput({
      outputError: () => undefined,
      writeOut: (text) => process.stdout.write(wrapHelp(text)),
    })
    .exitOverride();
  const needed = commandModules.filter(({ names }) => names.includes(commandName ?? ''));
  // Help and the suggestion for a mistyped command need all commands.
  for (const { load } of needed.length > 0 ? needed : commandModules) (await load())(program, run);
  addOverview(program);
  checkRepeatedOptions(program);
  checkLocalPaths(program);
  return program;
}
