/** Judges the settings of an edited configuration that the trial server does not get. */

import { posix } from 'node:path';
import { escapeControls } from '#base/command-text.ts';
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
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';
import { recordedSetting } from './security/settings.ts';
import { connectingStage, runningStages, tls } from './security/stages.ts';

const { untested } = obstaclesOfKind('configuration');

/** The checks of the folders, the ports, the server list and the peers' credentials judge these, whatever they were. */
const judgedSetting =
  /^(?:server\.\d+|version|dynamicConfigFile|peerType|(?:reconfig|standalone)Enabled|quorumListenOnAllIPs|data(?:Log)?Dir|(?:secureC|c)lientPort(?:Address)?|admin\.server(?:Port|Address)|metricsProvider\.http(?:Port|Host)|sslQuorum|portUnification|(?:quorum\.auth|ssl\.quorum)\.[\w.]+)=|\.superDigest=\[removed\]$|^metricsProvider\.className=org\.apache\.zookeeper\.metrics\.(?:prometheus\.Prometheus|impl\.Default|impl\.Null)MetricsProvider$/;

/** The check of the credentials opens the stores. It can tell whether they are the same only from an earlier location. */
const storeSetting = /^ssl\.(?:quorum\.)?(?:key|trust)Store\./;

/** The configuration was edited after the start, and no earlier check has seen what the process read. */
export const lacksEarlierCopy = (server: Participant): boolean =>
  isConfigurationEdited(server) && collected(server, 'recordedSettings') === undefined;

export const configurationName = (server: Participant): string =>
  escapeControls(posix.basename(collected(server, 'config') ?? 'zoo.cfg'));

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

/** A setting is unchanged only if the process, an earlier check or else an unedited peer shows its value in use. */
export function untriedSettingObstacles(server: Participant, ensemble: Ensemble): Obstacles {
  if (!isConfigurationEdited(server)) return [];
  const peers = ensemble.servers.filter((it) => hasResponded(it) && !isConfigurationEdited(it));
  const valueIn = ({ settings }: Participant, name: string) => settings.get(name)?.value ?? '';
  const runningValue = (name: string) => runningSettings(server).get(name) ?? recordedSetting(server, name);
  const lineOf = (name: string) => escapeControls(`${name}=${valueIn(server, name)}`);
  const unjudged = [...new Set(collectedWords(server, 'untriedSettings'))].filter(
    (name) => !storeSetting.test(name) && !judgedSetting.test(lineOf(name)),
  );
  const changed = unjudged.filter((name) => ![undefined, valueIn(server, name)].includes(runningValue(name)));
  const unknown = [...unjudged, ...unreportedStores(server, ensemble)].filter(
    (name) =>
      runningValue(name) === undefined && !peers.some((it) => valueIn(it, name) === valueIn(server, name)),
  );
  const names = unknown.map((name) => `\`${escapeControls(name)}\``).join(', ');
  return [
    ...changed.flatMap((name) => untested(restartMessages.untestedSetting({ line: lineOf(name) }))),
    ...(names
      ? untested(messages.noEarlierValues({ file: configurationName(server), names }), { settings: unknown })
      : []),
  ];
}
