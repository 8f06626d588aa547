/** Builds the `ConnectionHost` from a member's components. */
import type { ReplicaListener, ReplicaPorts } from '../config.ts';
import type { MemberFacts } from '../facts.ts';
import type { Parts } from '../parts.ts';
import type { ConnectionHost } from './connection-host.ts';
import { Reconfiguration } from './reconfiguration.ts';

export function createConnectionHost(
  { clock, random, trace }: ReplicaPorts,
  { clients, store, forwarder, barriers, vitals, currentSettings }: Parts,
  {
    member,
    answerWord,
    carryOut,
    ownerDigest,
  }: {
    readonly member: Pick<MemberFacts, 'serving' | 'readOnly'>;
    readonly answerWord: ConnectionHost['answerWord'];
    readonly carryOut: ReplicaListener['reconfigure'];
    readonly ownerDigest: ConnectionHost['ownerDigest'];
  },
): ConnectionHost {
  return {
    clock,
    random,
    trace,
    reconfiguration: new Reconfiguration({
      clock,
      trace,
      store,
      describeAgain: (done) => forwarder.submit({ kind: 'describeEnsemble', servers: null }, done),
      carryOut,
    }),
    store,
    forwarder,
    barriers,
    vitals,
    watches: clients.watches,
    get reads() {
      return currentSettings.all.linearizableReads === 'on' ? 'linearizable' : 'local';
    },
    get limits() {
      return currentSettings.clients;
    },
    get identities() {
      return currentSettings.all.identities;
    },
    get service() {
      return member.serving ? 'full' : member.readOnly ? 'readOnly' : 'none';
    },
    get unsentBytes() {
      return clients.unsentBytes;
    },
    answerWord,
    ownerDigest,
    joined: (session, connection) => clients.joined(session, connection),
    left: (connection) => clients.left(connection),
    heard: (session) => clients.heard(session),
  };
}
