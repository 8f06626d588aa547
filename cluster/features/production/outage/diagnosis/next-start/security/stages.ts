/** Quorum TLS and quorum SASL are each turned on in three stages. A stage can connect only to itself and its neighbours. */

import { securityMessages as messages } from '#i18n/messages/security.en.ts';
import { cached } from '../../servers/cached.ts';
import type { Ensemble, Participant } from '../../servers/ensemble.ts';
import { serverText } from '../../servers/names.ts';
import { versionOf } from '../../servers/queries.ts';
import { collected, flagOf, isConfigurationEdited, runsAtLeast } from '../../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from '../obstacle.ts';
import { isTrue, keySources, recordedSetting, reportedSetting, servingPeers } from './settings.ts';

const { unsafe, untested } = obstaclesOfKind('configuration');

export interface Protocol {
  readonly name: string;
  /** ZooKeeper reads these only from its configuration, and ignores system properties of the same name. */
  readonly switches: readonly string[];
  /** The values of the switches in each stage. */
  readonly stages: readonly (readonly boolean[])[];
  /** For each switch, the value that the process has logged. */
  logged(fact: (name: string) => string | undefined): readonly (boolean | undefined)[];
  isUnavailable(server: Participant): boolean;
}

/** From this stage on, a server uses the protocol for the connections that it opens. */
export const connectingStage = 2;

const equals = (value: string | undefined, on: string) => (value === undefined ? undefined : value === on);

export const tls: Protocol = {
  name: 'TLS',
  switches: ['sslQuorum', 'portUnification'],
  stages: [
    [false, false],
    [false, true],
    [true, true],
    [true, false],
  ],
  logged: (fact) => [equals(fact('quorumTransport'), 'TLS'), equals(fact('portUnification'), 'enabled')],
  isUnavailable: (server) =>
    (versionOf(server) !== undefined && !runsAtLeast(server, '3.5.5')) ||
    collected(server, 'quorumPort') === 'plaintext' ||
    keySources.every((name) => reportedSetting(server, name) === ''),
};

export const sasl: Protocol = {
  name: 'SASL',
  switches: ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((name) => `quorum.auth.${name}`),
  stages: [
    [false, false, false],
    [true, false, false],
    [true, true, false],
    [true, true, true],
  ],
  logged: (fact) => [
    fact('withoutSasl') ? false : equals(fact('enableSasl'), 'true'),
    equals(fact('learnerRequireSasl'), 'true'),
    equals(fact('serverRequireSasl'), 'true'),
  ],
  // A process with quorum SASL does not start without a JAAS file.
  isUnavailable: (server) =>
    collected(server, 'jvmFlags') !== undefined &&
    ['auth.login.config', 'properties'].every(
      (name) => flagOf(server, 'jvmFlags', `-Djava.security.${name}=`) === undefined,
    ),
};

/** An undefined value matches every stage. */
const stagesWith = ({ stages }: Protocol, values: readonly (boolean | undefined)[]): readonly number[] =>
  stages.flatMap((stage, index) => (stage.every((isOn, at) => isOn === (values[at] ?? isOn)) ? index : []));

/** The protocol's stage at the next start, or undefined for a combination that ZooKeeper rejects. */
export const nextStage = (protocol: Protocol, { settings }: Participant): number | undefined =>
  stagesWith(
    protocol,
    protocol.switches.map((name) => isTrue(settings.get(name)?.value)),
  )[0];

const factOfLastRun = cached(({ observations }: Participant, name: string) => {
  const run = observations.at(-1)?.entry.run;
  return observations.findLast(({ entry, values }) => entry.run === run && values[name])?.values[name];
});

/** The stages that the server's own evidence allows. */
function ownStages(server: Participant, protocol: Protocol): readonly number[] {
  const configured = nextStage(protocol, server);
  if (!isConfigurationEdited(server) && configured !== undefined) return [configured];
  const recorded = protocol.switches.map((name) => recordedSetting(server, name));
  if (!recorded.includes(undefined)) return stagesWith(protocol, recorded.map(isTrue));
  if (protocol.isUnavailable(server)) return [0];
  return stagesWith(
    protocol,
    protocol.logged((name) => factOfLastRun(server, name)),
  );
}

const areNeighbours = (a: number, b: number) => Math.abs(a - b) <= 1;

/** The stages that its process may be in. Servers that serve together are at most one stage apart. */
export function runningStages(
  protocol: Protocol,
  server: Participant,
  ensemble: Ensemble,
): readonly number[] {
  const own = ownStages(server, protocol);
  const narrowed = own.filter((stage) =>
    servingPeers(server, ensemble).every((peer) =>
      ownStages(peer, protocol).some((it) => areNeighbours(it, stage)),
    ),
  );
  return narrowed.length > 0 ? narrowed : own;
}

const settingsOf = ({ switches, stages }: Protocol, stage: number) =>
  switches.map((name, index) => `${name}=${stages[stage]?.[index]}`).join(', ');

export function stageObstacles(protocol: Protocol, server: Participant, ensemble: Ensemble): Obstacles {
  const next = nextStage(protocol, server);
  if (next === undefined || !isConfigurationEdited(server)) return [];
  const peers = servingPeers(server, ensemble).map((peer) => ({
    name: serverText(peer),
    stages: runningStages(protocol, peer, ensemble),
  }));
  const common = { protocol: protocol.name, next: settingsOf(protocol, next) };
  const incompatible = peers.find(({ stages }) => !stages.some((it) => areNeighbours(it, next)));
  if (incompatible !== undefined) {
    const isAhead = incompatible.stages.every((it) => it < next);
    const step = isAhead ? Math.max(...incompatible.stages) + 1 : Math.min(...incompatible.stages) - 1;
    return unsafe(
      messages.skippedStage({ ...common, server: incompatible.name, step: settingsOf(protocol, step) }),
    );
  }
  const uncertain = peers.find(({ stages }) => !stages.every((it) => areNeighbours(it, next)));
  return uncertain ? untested(messages.stageUnknown({ ...common, server: uncertain.name })) : [];
}
