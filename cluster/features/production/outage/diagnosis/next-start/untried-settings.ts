/** Judges the settings of an edited configuration that the trial server does not get. */

import { posix } from 'node:path';
import { escapeControls } from '#base/command-text.ts';
import { concatText } from '#i18n/message.ts';
import { nextStartMessages as messages } from '#i18n/messages/next-start.en.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { hasResponded } from '../servers/queries.ts';
import {
  collected,
  collectedWords,
  flagOf,
  isConfigurationEdited,
  runningSettings,
} from '../servers/running-state.ts';
import { anySetting, type Obstacles, obstaclesOfKind } from './obstacle.ts';
import { recordedSetting } from './security/settings.ts';
import { connectingStage, runningStages, tls } from './security/stages.ts';

const { untested } = obstaclesOfKind('configuration');

/** The checks of the folders, the ports, the server list and the peers' credentials judge these, whatever they were. */
const judgedSetting =
  /^(?:server\.\d+|version|dynamicConfigFile|peerType|(?:reconfig|standalone)Enabled|quorumListenOnAllIPs|data(?:Log)?Dir|(?:secureC|c)lientPort(?:Address)?|admin\.server(?:Port|Address)|metricsProvider\.http(?:Port|Host)|sslQuorum|portUnification|(?:quorum\.auth|ssl\.quorum)\.[\w.]+)=|\.superDigest=\[removed\]$|^metricsProvider\.className=org\.apache\.zookeeper\.metrics\.(?:prometheus\.Prometheus|impl\.Default|impl\.Null)MetricsProvider$/;

/** The check of the credentials opens the stores. It can tell whether they are the same only from an earlier location. */
const storeSetting = /^ssl\.(?:quorum\.)?(?:key|trust)Store\./;

const loginSetting = /^(?:authProvider\.|sasl\.|kerberos\.)/;

const configurationName = (server: Participant): string =>
  escapeControls(posix.basename(collected(server, 'config') ?? 'zoo.cfg'));

/** Someone has edited the configuration, and no earlier check shows what the process read. */
function lacksEarlierCopy(server: Participant): boolean {
  const files = collected(server, 'editedFiles')?.split('\t') ?? [];
  return (
    ['config', 'startConfig'].some((name) => files.includes(collected(server, name) ?? '')) &&
    collected(server, 'recordedSettings') === undefined
  );
}

/** The AdminServer reports the settings for TLS and logins, but not all others, such as `localSessionsEnabled`. */
const isPartlyCompared = (server: Participant) => collected(server, 'areSettingsCompared') !== undefined;

/** A login gives no permission without its provider, so a server with logins has probably had that line. */
function missingProvider(server: Participant): readonly string[] {
  const names = [...server.settings.keys(), ...collectedWords(server, 'jvmFlags')];
  const hasProvider = names.some((name) => name.includes('authProvider.'));
  return collected(server, 'jaasClients') && !hasProvider ? ['authProvider.1'] : [];
}

/**
 * The locations of the stores that the process uses, unless its AdminServer has reported them. A location that the
 * configuration lacks may have been removed from it, unless a flag gives it.
 */
function unreportedStores(server: Participant, ensemble: Ensemble): readonly string[] {
  if (collected(server, 'tlsProperties') !== undefined) return [];
  const hasQuorumTls = runningStages(tls, server, ensemble).some((it) => it >= connectingStage);
  return [
    ...(collected(server, 'clientInUse') ? ['ssl'] : []),
    ...(collected(server, 'quorumInUse') && hasQuorumTls ? ['ssl.quorum'] : []),
  ]
    .flatMap((prefix) => [`${prefix}.keyStore.location`, `${prefix}.trustStore.location`])
    .filter(
      (name) => server.settings.has(name) || flagOf(server, 'jvmFlags', `-Dzookeeper.${name}=`) === undefined,
    );
}

const valueIn = ({ settings }: Participant, name: string) => settings.get(name)?.value ?? '';

/** The value in the server's own process. It is empty if the process lacks the setting, and undefined if that is unknown. */
export const valueInUse = (server: Participant, name: string): string | undefined =>
  collectedWords(server, 'sameSettings').includes(name)
    ? valueIn(server, name)
    : (runningSettings(server).get(name) ?? recordedSetting(server, name));

export function untriedSettingObstacles(server: Participant, ensemble: Ensemble): Obstacles {
  if (!isConfigurationEdited(server)) return [];
  const lineOf = (name: string) => escapeControls(`${name}=${valueIn(server, name)}`);
  const removed = collectedWords(server, 'removedSettings');
  const unjudged = [...new Set(collectedWords(server, 'untriedSettings'))].filter(
    (name) => !storeSetting.test(name) && !judgedSetting.test(lineOf(name)),
  );
  const changed = unjudged.filter(
    (name) =>
      removed.includes(name) || ![undefined, valueIn(server, name)].includes(valueInUse(server, name)),
  );
  const unseen = [...unjudged, ...unreportedStores(server, ensemble)].filter(
    (name) => valueInUse(server, name) === undefined && !changed.includes(name),
  );
  return [
    ...changed.flatMap((name) =>
      untested(restartMessages.untestedSetting({ line: lineOf(name) }), {
        settings: [name],
        ...(loginSetting.test(name) ? { credentials: 'login' } : credentialsOf([name])),
      }),
    ),
    ...unseenObstacles(server, ensemble, unseen),
    ...(lacksEarlierCopy(server) && isPartlyCompared(server)
      ? untested(messages.unreportedRemoval({ file: configurationName(server) }), {
          isTriedByRestart: true,
          keepsAccess: true,
        })
      : []),
  ];
}

const credentialsOf = (names: readonly string[]) =>
  names.some((name) => /^ssl\.(?!quorum\.)/.test(name)) ? { credentials: 'tls' as const } : {};

/**
 * A peer whose process has a value shows that a server starts and joins with it, so that value needs no confirmation.
 * The peer may have been restarted a minute ago, and reject every client, so the value stays unknown.
 */
function unseenObstacles(server: Participant, { servers }: Ensemble, unseen: readonly string[]): Obstacles {
  const peers = servers.filter((it) => hasResponded(it) && !isConfigurationEdited(it));
  const isOnPeer = (name: string) => peers.some((it) => valueIn(it, name) === valueIn(server, name));
  const [file, isHidden] = [configurationName(server), lacksEarlierCopy(server) && !isPartlyCompared(server)];
  const settings = [...unseen, ...(isHidden ? missingProvider(server) : [])].filter(
    (name) => !(name.startsWith('ssl.quorum.') && isOnPeer(name)),
  );
  if (settings.length === 0)
    return isHidden
      ? untested(messages.unseenRemoval({ file }), { settings: [anySetting], isTriedByRestart: true })
      : [];
  const what = messages.noEarlierValues({
    file,
    names: settings.map((name) => `\`${escapeControls(name)}\``).join(', '),
  });
  const details = { settings: [...settings, ...(isHidden ? [anySetting] : [])], ...credentialsOf(settings) };
  return settings.every(isOnPeer)
    ? untested(concatText`${what} ${messages.onlyInUse}`, { ...details, isTriedByRestart: true })
    : untested(what, details);
}
