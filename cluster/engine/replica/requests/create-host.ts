/** Builds the `ConnectionHost` from a member's components. */

import type { Components } from '../components.ts';
import type { ReplicaListener, ReplicaPorts } from '../config.ts';
import type { ReplicaState } from '../replica-state.ts';
import type { ConnectionHost } from './connection-host.ts';
import { Reconfiguration } from './reconfiguration.ts';

export function createConnectionHost(
  { clock, random, trace }: ReplicaPorts,
  { clients, store, forwarder, barriers, vitals, currentSettings }: Components,
  {
    member,
    runFourLetterWord,
    reconfigure,
    ownerDigest,
  }: {
    readonly member: Pick<ReplicaState, 'serving' | 'readOnly'>;
    readonly runFourLetterWord: ConnectionHost['runFourLetterWord'];
    readonly reconfigure: ReplicaListener['reconfigure'];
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
      bumpVersion: (done) => forwarder.submit({ kind: 'describeEnsemble', servers: null }, done),
      reconfigure,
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
    runFourLetterWord,
    ownerDigest,
    attach: (session, connection) => clients.attach(session, connection),
    detach: (connection) => clients.detach(connection),
  };
}
