/** Checks that a server and its peers will accept each other's TLS and SASL settings after its next start. */

import { escapeControls } from '#base/command-text.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import { securityMessages as messages } from '#i18n/messages/security.en.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { serverText } from '../servers/names.ts';
import { versionOf } from '../servers/queries.ts';
import {
  collected,
  flagOf,
  isConfigurationEdited,
  nextList,
  nextSettingOf,
  runsAtLeast,
} from '../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';
import { clientCertificateObstacles, quorumCertificateObstacles } from './security/certificates.ts';
import { loginObstacles } from './security/logins.ts';
import { isTrue, negotiatedSettings, reportedSetting, servingPeers } from './security/settings.ts';
import { connectingStage, nextStage, runningStages, sasl, stageObstacles, tls } from './security/stages.ts';

const { unsafe, untested } = obstaclesOfKind('configuration');

export function securityObstacles(server: Participant, ensemble: Ensemble): Obstacles {
  const stages = [tls, sasl].flatMap((protocol) => stageObstacles(protocol, server, ensemble));
  // The credentials do not matter while the stages cannot connect.
  if (stages.some(({ safe }) => safe === 'no')) return stages;
  return [
    ...stages,
    ...[
      quorumCertificateObstacles,
      clientCertificateObstacles,
      loginObstacles,
      checkNegotiation,
      checkClientPort,
      checkMultiAddress,
    ].flatMap((check) => check(server, ensemble)),
  ];
}

/**
 * The value of a setting in the running process. It is undefined if it is unknown, and empty if the process does not
 * have the setting.
 */
function runningValue(server: Participant, name: string): string | undefined {
  const configured = isConfigurationEdited(server)
    ? reportedSetting(server, name)
    : (server.settings.get(name)?.value ?? '');
  return configured === '' ? (flagOf(server, 'jvmFlags', `-Dzookeeper.${name}=`) ?? '') : configured;
}

/**
 * A value is known to work if a serving process connects with it. The default is accepted unless a process has another
 * value. A process of an earlier stage has never negotiated its value, which the first restart then tries.
 */
function checkNegotiation(server: Participant, ensemble: Ensemble): Obstacles {
  const servers = [server, ...servingPeers(server, ensemble)];
  return negotiatedSettings.flatMap((name) => {
    const protocol = name.startsWith('ssl.') ? tls : sasl;
    if ((nextStage(protocol, server) ?? 0) < connectingStage) return [];
    const next = nextSettingOf(server, name) ?? '';
    const running = servers.flatMap((it) => runningValue(it, name) ?? []);
    const connectsWithIt = (it: Participant) =>
      runningValue(it, name) === next &&
      runningStages(protocol, it, ensemble).some((stage) => stage >= connectingStage);
    if (next === '' ? running.length === 0 || running.includes('') : servers.some(connectsWithIt)) return [];
    const what = restartMessages.untestedSetting({ line: escapeControls(`${name}=${next}`) });
    return untested(what, running.includes(next) ? { isTriedByRestart: true } : {});
  });
}

/** The default factory throws an exception for a secure port. */
function checkClientPort(server: Participant): Obstacles {
  const factory = nextSettingOf(server, 'serverCnxnFactory') ?? 'NIOServerCnxnFactory';
  const hasFlags = collected(server, 'jvmFlags') !== undefined;
  const hadFlag = flagOf(server, 'jvmFlags', '-Dzookeeper.serverCnxnFactory=') !== undefined;
  const mayBeNew = hasFlags && (isConfigurationEdited(server) || hadFlag);
  return mayBeNew && server.settings.has('secureClientPort') && factory.endsWith('NIOServerCnxnFactory')
    ? unsafe(messages.needsNetty)
    : [];
}

/** With this switch, a server opens elections with a message that releases before 3.6 cannot read. */
function checkMultiAddress(server: Participant, ensemble: Ensemble): Obstacles {
  if (!runsAtLeast(server, '3.6.1')) return [];
  if (!isTrue(nextSettingOf(server, 'multiAddress.enabled')))
    return nextList(server).some(({ hosts }) => hosts.length > 1) && collected(server, 'jvmFlags')
      ? unsafe(messages.needsMultiAddress)
      : [];
  const older = servingPeers(server, ensemble).find((it) => versionOf(it) && !runsAtLeast(it, '3.6'));
  return older ? unsafe(messages.multiAddressTooEarly({ server: serverText(older) })) : [];
}
