/**
 * What the oldest of some servers cannot do. Before 3.7 they answer an operation that they do not know with nothing at
 * all, and a client waits for it: so it must not be sent.
 */
import type { ServerLook } from '../api/connections.ts';
import type { ApiError } from '../api/errors.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { apiFailure } from '../server/failures.ts';

type Version = readonly [major: number, minor: number];

/** When each came. */
const since = {
  /** `whoAmI` */
  identities: [3, 7],
  /** `addWatch` */
  lastingWatches: [3, 6],
  /** `createContainer`, `createTTL` */
  leftovers: [3, 5],
} as const satisfies Record<string, Version>;

export type Skill = keyof typeof since;

/** The version of a server that lacks it; null: none is known to. */
export function lacking(skill: Skill, servers: readonly ServerLook[]): string | null {
  const [major, minor] = since[skill];
  const old = servers.find(({ state }) => {
    if (state.kind !== 'answered') return false;
    const [own = 0, ownMinor = 0] = state.version.split('.').map(Number);
    return own < major || (own === major && ownMinor < minor);
  });
  return old?.state.kind === 'answered' ? old.state.version : null;
}

/** Says so, and since when it is there. */
export function tooOld(skill: Skill, version: string): ApiError {
  const what = remoteMessages.serverZookeeperAnd({ version, since: since[skill].join('.') });
  return {
    ...apiFailure('unimplemented', what),
    meaning: remoteMessages.nothingSent,
    todo: remoteMessages.upgradeServers,
  };
}
