/** Compares the addresses on which a server listens with those on which its next start would. */
import { isIP } from 'node:net';
import { escapeControls } from '#base/command-text.ts';
import { isLoopback } from '#base/loopback.ts';
import { withoutBrackets } from '#base/server-setting.ts';
import { nextStartMessages as messages } from '#i18n/messages/next-start.en.ts';
import type { Participant } from '../servers/ensemble.ts';
import {
  anyAddress,
  covers,
  type Listener,
  listenersOf,
  listenerText,
  normalAddress,
} from '../servers/listeners.ts';
import {
  collected,
  collectedWords,
  isConfigurationEdited,
  nextSettingOf,
  runsAtLeast,
} from '../servers/running-state.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';

const { unsafe, untested } = obstaclesOfKind('configuration');

interface NextListener {
  /** The setting that names its address. */
  readonly setting: string;
  /** The listener's address, or undefined if its name was not resolved. */
  readonly address: string | undefined;
  readonly port: number;
  /** A server listens on its quorum port only in some roles. */
  readonly use: 'clients' | 'election' | 'quorum' | 'monitoring';
}

function nextListeners(server: Participant): readonly NextListener[] {
  const value = (name: string) => server.settings.get(name)?.value;
  const resolve = (host: string) => {
    if (host === '') return anyAddress;
    const found = collectedWords(server, 'nextAddresses').find((it) => it.startsWith(`${host}=`));
    const address = isIP(withoutBrackets(host)) ? withoutBrackets(host) : found?.slice(host.length + 1);
    return address ? normalAddress(address) : undefined;
  };
  const listener = (use: NextListener['use'], setting: string, port: unknown, host = value(setting)) =>
    Number(port) > 0 ? [{ use, setting, port: Number(port), address: resolve(host ?? '') }] : [];
  const line = `server.${server.id}`;
  const { client, hosts = [], ports = [] } = server.settings.get(line)?.server ?? {};
  const hasAdmin = runsAtLeast(server, '3.5') && nextSettingOf(server, 'admin.enableServer') !== 'false';
  const hasMetrics = value('metricsProvider.className')?.includes('Prometheus');
  const isOnAll = value('quorumListenOnAllIPs')?.toLowerCase() === 'true';
  return [
    // The client address in the server's own line replaces the two settings.
    ...(client
      ? listener('clients', line, client.port, client.host ?? '')
      : listener('clients', 'clientPortAddress', value('clientPort'))),
    ...listener('clients', 'secureClientPortAddress', value('secureClientPort')),
    ...ports.flatMap((port, index) =>
      listener(index % 2 ? 'election' : 'quorum', line, port, isOnAll ? '' : hosts[index >> 1]),
    ),
    ...listener('quorum', 'observerMasterPort', value('observerMasterPort'), ''),
    ...listener(
      'monitoring',
      'admin.serverAddress',
      hasAdmin && (nextSettingOf(server, 'admin.serverPort') ?? 8080),
      nextSettingOf(server, 'admin.serverAddress'),
    ),
    ...listener(
      'monitoring',
      'metricsProvider.httpHost',
      hasMetrics && (value('metricsProvider.httpPort') ?? 7000),
    ),
  ];
}

/** The listeners of the process, without the ports that depend on its role or that the system has assigned. */
export function lastingListeners(server: Participant): readonly Listener[] {
  const next = nextListeners(server);
  const [low = 32_768, high = 60_999] = collectedWords(server, 'ephemeralPorts').map(Number);
  const isNamed = (port: number) => collectedWords(server, 'namedPorts').includes(String(port));
  return listenersOf(server).filter(({ port }) => {
    const use = next.find((it) => it.port === port)?.use;
    return use === undefined ? port < low || port > high || isNamed(port) : use !== 'quorum';
  });
}

/** The default ports of the AdminServer and of the metrics provider. */
const monitoringPorts = [8080, 7000];

/** For each listener that the next start may lack: what it would have instead, if anything. */
function endingListeners(server: Participant) {
  const all = nextListeners(server);
  return lastingListeners(server).flatMap((own) => {
    const onPort = all.filter(({ port }) => port === own.port);
    const hasPort = (list: string) => collectedWords(server, list).includes(String(own.port));
    const stays = onPort.some(({ address, port }) => address !== undefined && covers({ address, port }, own));
    const [next] = onPort;
    const isUnexplained = next?.address === undefined && !hasPort('droppedPorts');
    if (stays || hasPort('namedPorts') || (isUnexplained && !isConfigurationEdited(server))) return [];
    const isMonitoring = next
      ? next.use === 'monitoring'
      : hasPort('droppedPorts') || monitoringPorts.includes(own.port);
    return { own, next, isMonitoring };
  });
}

/** The listeners that the next start certainly gives up. They are shown as pending changes. */
export const givenUpListeners = (server: Participant): readonly Listener[] =>
  endingListeners(server).flatMap(({ own, next, isMonitoring }) =>
    isMonitoring || next?.address ? own : [],
  );

export function addressObstacles(server: Participant): Obstacles {
  // An archive that was collected by hand does not show how names resolve.
  if (collected(server, 'nextStart') === undefined) return [];
  const isOwn = (address: string) =>
    !isIP(address) ||
    address.includes(':') ||
    isLoopback(address) ||
    collectedWords(server, 'addresses').includes(address);
  return endingListeners(server).flatMap(({ own, next, isMonitoring }) => {
    const running = listenerText(own);
    if (next?.address === undefined)
      return isMonitoring ? [] : untested(messages.mayStopListening({ running }), { endingPort: own.port });
    const change = {
      running,
      next: listenerText({ ...next, address: next.address }),
      setting: escapeControls(next.setting),
    };
    if (!isOwn(next.address)) return unsafe(messages.foreignAddress(change));
    if (isMonitoring) return [];
    return isLoopback(next.address) && !isLoopback(own.address)
      ? unsafe(messages.onlyLoopback(change))
      : untested(messages.otherAddress(change));
  });
}
