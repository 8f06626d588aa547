/**
 * Decides whether a server's next credentials work with the processes of its peers. A process keeps the files that it
 * read at its start, so after a file has changed, only connections that work today show what that process accepts.
 */

import { escapeControls } from '#base/command-text.ts';
import { securityMessages as messages } from '#i18n/messages/security.en.ts';
import type { Participant } from '../../servers/ensemble.ts';
import { serverText } from '../../servers/names.ts';
import { isConfigurationEdited } from '../../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from '../obstacle.ts';
import type { CredentialFile } from './settings.ts';

const { untested } = obstaclesOfKind('configuration');

/** A certificate and a trust store, or a learner's login and the logins that a server accepts. */
export interface Exchange {
  presented(server: Participant): CredentialFile;
  verifying(server: Participant): CredentialFile;
  /** Compares the files that both have now. */
  verify(presenter: Participant, verifier: Participant): Obstacles;
  /** The process of `presenter` certainly presents its credentials to that of `verifier`. */
  isInUse(presenter: Participant, verifier: Participant): boolean;
  /** Whoever accepts the credentials of `witness` also accepts those of `server`. */
  presentsAlike(server: Participant, witness: Participant): boolean;
  /** Whatever `witness` accepts, `server` accepts too. */
  acceptsAlike(server: Participant, witness: Participant): boolean;
  /** Whether the server's process may have loaded a changed file. */
  reloads(server: Participant): boolean;
}

interface Connection {
  /** The server that restarts. */
  readonly server: Participant;
  readonly peer: Participant;
  /** The serving servers other than `peer`. */
  readonly witnesses: readonly Participant[];
}

const isRejection = (obstacles: Obstacles) => obstacles.some(({ safe }) => safe === 'no');

const peerUnknown = (peer: Participant, { path = '' }: CredentialFile) =>
  untested(messages.peerFileChanged({ server: serverText(peer), file: escapeControls(path) }));

interface Direction {
  readonly own: CredentialFile;
  readonly theirs: CredentialFile;
  /** The result for the files that both have now. */
  readonly result: Obstacles;
  /** The peer's process works with this server's process, or with one that is like its next start. */
  readonly provenBy: readonly Participant[];
}

function judge(exchange: Exchange, { server, peer }: Connection, direction: Direction): Obstacles {
  const { own, theirs, result, provenBy } = direction;
  const worksToday = provenBy.includes(server) && !isConfigurationEdited(server);
  if (!theirs.isChanged && theirs.state !== undefined) return worksToday ? [] : result;
  // Otherwise the peer's own verdict reports its change.
  if (isRejection(result) && (own.isChanged || exchange.reloads(peer))) return result;
  if (provenBy.length > 0) return own.isChanged && theirs.state !== undefined ? result : [];
  return theirs.isChanged ? peerUnknown(peer, theirs) : result;
}

/** Whether the peer will accept the server. */
export function asPresenter(exchange: Exchange, connection: Connection): Obstacles {
  const { server, peer, witnesses } = connection;
  return judge(exchange, connection, {
    own: exchange.presented(server),
    theirs: exchange.verifying(peer),
    result: exchange.verify(server, peer),
    provenBy: witnesses.filter(
      (it) =>
        !exchange.presented(it).isChanged &&
        exchange.isInUse(it, peer) &&
        (it === server || exchange.presentsAlike(server, it)),
    ),
  });
}

/** Whether the server will accept the peer. */
export function asVerifier(exchange: Exchange, connection: Connection): Obstacles {
  const { server, peer, witnesses } = connection;
  return judge(exchange, connection, {
    own: exchange.verifying(server),
    theirs: exchange.presented(peer),
    result: exchange.verify(peer, server),
    provenBy: witnesses.filter(
      (it) =>
        !exchange.verifying(it).isChanged &&
        exchange.isInUse(peer, it) &&
        (it === server || exchange.acceptsAlike(server, it)),
    ),
  });
}
