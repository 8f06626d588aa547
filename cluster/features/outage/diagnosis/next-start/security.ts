/** Checks that a server and its peers will accept each other's TLS and SASL settings after its next start. */
import { escapeControls } from '../../../../base/command-text.ts';
import { restartMessages as messages } from '../../../../i18n/messages/restart.en.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { hasResponded } from '../servers/queries.ts';
import {
  certificatesOf,
  collected,
  isConfigurationEdited,
  runningSettings,
} from '../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';

const { unsafe, untested } = obstaclesOfKind('configuration');

/** Peers must agree on these. */
const peerSwitches = [
  'sslQuorum',
  'portUnification',
  'multiAddress.enabled',
  'quorum.auth.enableSasl',
  'quorum.auth.learnerRequireSasl',
  'quorum.auth.serverRequireSasl',
];

export const securityObstacles = (server: Participant, ensemble: Ensemble): Obstacles => [
  ...checkSwitches(server, ensemble),
  ...checkCredentials(server),
];

function checkSwitches(server: Participant, { servers }: Ensemble): Obstacles {
  if (!isConfigurationEdited(server)) return [];
  const peers = servers.filter((it) => hasResponded(it) && !isConfigurationEdited(it));
  return peerSwitches.flatMap((name) => {
    const running = runningSettings(server).get(name);
    const valueFor = (it: Participant) => it.settings.get(name)?.value ?? 'false';
    const working = running ? [running] : peers.map(valueFor);
    const isKnownToWork =
      working.includes(valueFor(server)) || (working.length === 0 && valueFor(server) === 'false');
    return isKnownToWork
      ? []
      : untested(messages.untestedSetting({ line: escapeControls(`${name}=${valueFor(server)}`) }));
  });
}

function checkCredentials(server: Participant): Obstacles {
  const [unusable, changed] = [collected(server, 'unusableStores'), collected(server, 'editedCredentials')];
  const certificates = certificatesOf(server, 'quorum');
  if (unusable || certificates.includes(null))
    return unsafe(
      messages.unusableFiles({ files: escapeControls(unusable ?? 'ssl.quorum.keyStore.location') }),
    );
  const expired = certificates.find((it) => it !== null && it.remainingMs <= 0);
  if (expired) return unsafe(messages.expiredCertificate({ time: expired.time }));
  const usesTls = server.settings.get('sslQuorum')?.value.toLowerCase() === 'true';
  const files = changed ?? (usesTls ? collected(server, 'unreadStores') : undefined);
  const describe = changed ? messages.untestedFiles : messages.certificateUnread;
  return files ? untested(describe({ files: escapeControls(files) })) : [];
}
