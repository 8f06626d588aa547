/**
 * Checks feature support by server version. Servers before 3.7 never respond to an unknown operation, so
 * sending one would hang the client.
 */
import type { ServerLook } from '../api/connections.ts';
import type { ApiError } from '../api/errors.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { apiFailure } from '../server/failures.ts';

type Version = readonly [major: number, minor: number];

const since = {
  /** `whoAmI` */
  identities: [3, 7],
  /** `addWatch` */
  lastingWatches: [3, 6],
  /** `createContainer`, `createTTL` */
  leftovers: [3, 5],
} as const satisfies Record<string, Version>;

export type Skill = keyof typeof since;

/** Returns the version of a server that lacks the feature, or null if none is known to. */
export function lacking(skill: Skill, servers: readonly ServerLook[]): string | null {
  const [major, minor] = since[skill];
  const old = servers.find(({ state }) => {
    if (state.kind !== 'answered') return false;
    const [own = 0, ownMinor = 0] = state.version.split('.').map(Number);
    return own < major || (own === major && ownMinor < minor);
  });
  return old?.state.kind === 'answered' ? old.state.version : null;
}

export function tooOld(skill: Skill, version: string): ApiError {
  const what = remoteMessages.serverTooOld({ version, required: since[skill].join('.') });
  return {
    ...apiFailure('unimplemented', what),
    meaning: remoteMessages.serverTooOldDetail,
    todo: remoteMessages.serverTooOldAdvice,
  };
}
