/** What each engine cannot do, and why. The server rejects the commands, and clients disable their controls. */

import type { DisplayText } from '#i18n/message.ts';
import { capabilityMessages } from '#i18n/messages/capability.en.ts';
import type { CommandName } from '../commands.ts';
import { byImplementation, type EngineName } from './engines.ts';

const commandsByCapability = {
  membership: ['change.plan', 'change.start', 'change.continue', 'change.abort'],
  memberActions: ['action.plan', 'action.run'],
  settings: ['settings.change'],
  forcedRecovery: ['recovery.plan', 'recovery.vouch', 'recovery.run', 'directory.modify'],
  sessionExpiry: ['session.expire'],
  serverFiles: [
    'serverFile.list',
    'serverFile.read',
    'serverFile.write',
    'serverFile.set',
    'serverFile.moveAside',
    'serverFile.moveBack',
    'serverFile.copyAside',
    'serverFile.copyFrom',
    'recovery.compare',
    'serverFile.makeWritable',
    'serverFile.shell',
    'recovery.planServers',
    'recovery.runServers',
  ],
  /** Child watches, and the type of each watch. */
  watchDetails: [],
} as const satisfies Record<string, readonly CommandName[]>;

export type Capability = keyof typeof commandsByCapability;

const unavailable = byImplementation<Partial<Record<Capability, DisplayText>>>({
  embedded: { serverFiles: capabilityMessages.raftServerFiles },
  zookeeper: {
    membership: capabilityMessages.zookeeperMembership,
    memberActions: capabilityMessages.zookeeperMemberActions,
    settings: capabilityMessages.zookeeperSettings,
    forcedRecovery: capabilityMessages.zookeeperForcedRecovery,
    watchDetails: capabilityMessages.zookeeperWatchDetails,
    sessionExpiry: capabilityMessages.zookeeperSessionExpiry,
  },
});

/** Null if the engine has the capability. */
export function unavailableReason(engine: EngineName, capability: Capability): DisplayText | null {
  return unavailable[engine][capability] ?? null;
}

/** Null if the engine supports the command. */
export function commandUnavailableReason(engine: EngineName, command: string): DisplayText | null {
  const capability = (Object.keys(commandsByCapability) as Capability[]).find((candidate) =>
    commandsByCapability[candidate].some((name) => name === command),
  );
  return capability === undefined ? null : unavailableReason(engine, capability);
}
