/** Znode details that the client protocol does not expose: container type, TTL and owner liveness. */
import type { ZnodeNature } from '../../api/tree-listing.ts';
import type { SessionId } from '../../base/ids.ts';
import { isSession, nobody, type Owner, ttlOf } from '../../zk/owner.ts';
import type { MemberFacts } from '../facts.ts';

/** Clients ping three times per timeout, so this little time left means about two missed pings. */
const silentPart = 0.4;

type Facts = Pick<MemberFacts, 'store' | 'status' | 'sessionTimeLeftMs'>;

/** Returns null for each path that does not exist. */
export function describeZnodes(facts: Facts, paths: readonly string[]): (ZnodeNature | null)[] {
  return paths.map((path) => {
    const owner = facts.store.ownerOf(path);
    return owner === null ? null : natureOf(owner, facts);
  });
}

function natureOf(owner: Owner, facts: Facts): ZnodeNature {
  if (owner === nobody) return { kind: 'persistent', ttlMs: null, owner: null };
  if (isSession(owner)) return { kind: 'ephemeral', ttlMs: null, owner: stateOf(owner, facts) };
  const ttlMs = ttlOf(owner);
  return { kind: ttlMs === null ? 'container' : 'ttl', ttlMs, owner: null };
}

/** Only the leader tracks the activity of all sessions. */
function stateOf(id: SessionId, facts: Facts): ZnodeNature['owner'] {
  const session = facts.store.session(id);
  if (session === undefined) return 'gone';
  if (facts.status.role !== 'leader') return null;
  return facts.sessionTimeLeftMs(id) < session.timeoutMs * silentPart ? 'silent' : 'heard';
}
