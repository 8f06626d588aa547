/** Finds in a server's files the reasons for which ZooKeeper would refuse to start (`QuorumPeerConfig`). */
import { posix } from 'node:path';
import { placeholder } from '../containers/container.ts';
import { isConfigurationFile } from '../input/documents.ts';
import type { Participant } from '../servers/ensemble.ts';
import { documentsOf } from '../servers/queries.ts';
import { linesOf, observersIn, votersIn } from '../servers/server-list.ts';
import type { Refusal } from './cause-rule.ts';
import { hasChecksOf, invalidSettings } from './invalid-settings.ts';

type Check = (server: Participant) => readonly Refusal[];

const valueIn = ({ settings }: Participant, name: string) => settings.get(name)?.value;
const isOn = (server: Participant, name: string) => valueIn(server, name)?.toLowerCase() === 'true';
const named = ({ settings }: Participant, pattern: RegExp) =>
  [...settings].flatMap(([name, setting]) => (pattern.test(name) ? setting : []));
const refusalIf = (
  applies: boolean,
  fix: Refusal['fix'],
  evidence: Refusal['evidence'],
): readonly Refusal[] => (applies ? [{ fix, evidence }] : []);
const listSetting = /^(?:server|group|weight)\./;

/** The assignments of each configuration file that the server reads. */
function assignmentsIn(server: Participant, isWanted: (file: string) => boolean) {
  return documentsOf(server, 'configuration')
    .filter(({ file }) => isWanted(file))
    .flatMap(({ file, assignments }) =>
      assignments.map((it) => ({ ...it, file, text: it.text ?? `${it.name}=${it.value}` })),
    );
}

const invalidValues: Check = (server) =>
  invalidSettings(server)
    .filter(({ value }) => !placeholder.test(value))
    .map((line) => ({ fix: line.fix, evidence: [line], setting: line.name, value: line.value }));

const malformedEscapes: Check = (server) => {
  const files = new Set([...server.settings.values()].map(({ file }) => file));
  const lines = assignmentsIn(server, (file) => files.has(file)).filter((it) => it.hasMalformedEscape);
  return refusalIf(lines.length > 0, 'backslashes', lines);
};

const sessionTimeouts: Check = (server) => {
  const tickMs = Number(valueIn(server, 'tickTime'));
  const timeout = (name: string, ticks: number) => {
    const ms = Number(valueIn(server, name) ?? -1);
    return ms === -1 ? ticks * tickMs : ms;
  };
  const isReversed = timeout('minSessionTimeout', 2) > timeout('maxSessionTimeout', 20);
  // Release 3.4 compares the values only if both are set.
  const areBothSet = named(server, /^m..SessionTimeout$/).length === 2;
  const lines = named(server, /^(?:m..SessionTimeout|tickTime)$/);
  return refusalIf(isReversed && (areBothSet || hasChecksOf(server, '3.5')), 'sessionTimeouts', lines);
};

const serverGroups: Check = (server) => {
  const groups = named(server, /^group\./);
  const ids = groups.flatMap(({ value }) => value.split(':').map(Number));
  if (groups.length === 0 || ids.some(Number.isNaN)) return [];
  const isInTwoGroups = new Set(ids).size < ids.length;
  const isInNoGroup = votersIn(linesOf(server)).some((id) => !ids.includes(id));
  return refusalIf(isInTwoGroups || isInNoGroup, 'serverGroups', groups);
};

const twoClientPorts: Check = (server) => {
  const port = Number(valueIn(server, 'clientPort'));
  // Without its id, any line can be its own.
  const own = named(server, /^server\./).filter((it) => server.id === null || it.server?.id === server.id);
  const differs = own.length > 0 && own.every((it) => (it.server?.client?.port ?? port) !== port);
  return refusalIf(port > 0 && differs, 'twoClientPorts', [...named(server, /^clientPort$/), ...own]);
};

/** The lists belong only in the dynamic file, and nothing else does. */
const misplacedLines: Check = (server) => {
  const pointer = server.settings.get('dynamicConfigFile');
  if (pointer === undefined || !hasChecksOf(server, '3.5')) return [];
  const isDynamicFile = (file: string) => posix.basename(file) === posix.basename(pointer.value);
  // A paste can have both files, one after the other.
  const isStaticFile = (file: string) => file === pointer.file && isConfigurationFile(file);
  const lines = [
    ...assignmentsIn(server, isStaticFile).filter(({ name }) => listSetting.test(name)),
    ...assignmentsIn(server, isDynamicFile).filter(({ name }) => !listSetting.test(name)),
  ];
  return refusalIf(lines.length > 0, 'dynamicFile', [pointer, ...lines]);
};

const missingSettings: Check = (server) => {
  const lacks = (name: string) => (valueIn(server, name) ?? '0') === '0';
  const isReplicated = votersIn(linesOf(server)).length > 1 || server.settings.has('dynamicConfigFile');
  const required = [
    'dataDir',
    ...(isReplicated ? ['initLimit', 'syncLimit'] : []),
    ...['clientPort', 'secureClientPort'].filter((name) => server.settings.has(`${name}Address`)),
  ];
  const [{ file = '' } = {}] = server.settings.values();
  return required
    .filter((name) => (name.endsWith('Port') ? !server.settings.has(name) : lacks(name)))
    .map((setting) => ({
      fix: 'missingSetting',
      setting,
      evidence: [{ file, line: null, text: `${setting} is not set` }],
    }));
};

const tooFewVoters: Check = (server) => {
  if (server.settings.has('dynamicConfigFile')) return [];
  const lines = linesOf(server);
  const needsQuorum =
    hasChecksOf(server, '3.5') && valueIn(server, 'standaloneEnabled')?.toLowerCase() === 'false';
  const votersMin = needsQuorum ? 1 : observersIn(lines).length > 0 ? 2 : 0;
  const evidence = named(server, /^(?:server\.|standaloneEnabled$)/);
  return refusalIf(votersIn(lines).length < votersMin, 'noParticipants', evidence);
};

const quorumSasl: Check = (server) => {
  const stages = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((name) =>
    isOn(server, `quorum.auth.${name}`),
  );
  const skipsStage = stages.some((isEnabled, index) => isEnabled && stages[index - 1] === false);
  return refusalIf(skipsStage, 'quorumSasl', named(server, /^quorum\.auth\.\w+Sasl$/));
};

/** Each of these needs something that a system property can also supply. */
const missingProperties: Check = (server) => {
  if (!hasChecksOf(server, '3.5')) return [];
  const securePort = named(server, /^secureClientPort$/);
  const hasNetty = valueIn(server, 'serverCnxnFactory')?.includes('Netty') === true;
  const withAddresses = named(server, /^server\./).filter((it) => (it.server?.hosts.length ?? 0) > 1);
  const provider = valueIn(server, 'ssl.authProvider') ?? 'x509';
  const lacksProvider = provider !== 'x509' && !server.settings.has(`authProvider.${provider}`);
  const schemes = valueIn(server, 'enforce.auth.schemes');
  const hasProviders = named(server, /^authProvider\./).length > 0;
  const lacksScheme =
    schemes === undefined || (!hasProviders && !/^(?:\s*(?:digest|ip)\s*,?)+$/.test(schemes));
  return [
    ...refusalIf(securePort.length > 0 && lacksProvider, 'authScheme', named(server, /^ssl\.authProvider$/)),
    ...refusalIf(
      isOn(server, 'enforce.auth.enabled') && lacksScheme,
      'authScheme',
      named(server, /^enforce\.auth\./),
    ),
    ...refusalIf(securePort.length > 0 && !hasNetty, 'needsNetty', securePort),
    ...refusalIf(withAddresses.length > 0, 'multiAddress', withAddresses),
  ];
};

const applyAll = (server: Participant, checks: readonly Check[]) => checks.flatMap((check) => check(server));

/** No further line would make ZooKeeper accept these conflicting settings. */
export const conflictsOf: Check = (server) =>
  applyAll(server, [malformedEscapes, sessionTimeouts, serverGroups, twoClientPorts, misplacedLines]);

/**
 * A refusal is only `possible` if the evidence can lack what would prevent it: the rest of a pasted excerpt, or an
 * option of the JVM.
 */
export function findRefusals(server: Participant): Record<'certain' | 'possible', readonly Refusal[]> {
  const files = documentsOf(server, 'configuration').filter(({ isDynamic }) => !isDynamic);
  // The output of `conf` has `serverId`, and omits many settings.
  const hasStaticPart = files.length > 0 && !server.settings.has('serverId');
  const omissions = hasStaticPart ? applyAll(server, [missingSettings, tooFewVoters, quorumSasl]) : [];
  const isWhole = files.every(({ file }) => isConfigurationFile(file));
  return {
    certain: [...invalidValues(server), ...conflictsOf(server), ...(isWhole ? omissions : [])],
    // The output of `muster collect` includes the JVM options, so the restart check reports any missing property.
    possible: [...(isWhole ? [] : omissions), ...(server.manifest ? [] : missingProperties(server))],
  };
}
