/** Parses Apache ZooKeeper's `srvr` and `mntr` responses. */
import type { RemoteServerStats, RemoteServerStatus } from '../api/remote-status.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';

const notWhitelisted = /is not executed because it is not in the whitelist/;
const notServing = /not currently serving requests/;

export function isNotWhitelisted(text: string): boolean {
  return notWhitelisted.test(text);
}

/** `mntr` is null if unavailable. The caller sets `perSecond`, which requires two polls. */
export function parseServerState(
  srvr: { readonly text: string; readonly tookMs: number },
  mntr: string | null,
): RemoteServerStatus['state'] {
  const { text, tookMs } = srvr;
  if (isNotWhitelisted(text)) return { kind: 'withheld' };
  if (notServing.test(text)) return { kind: 'notServing' };
  const version = /^Zookeeper version: ([^\s,-]+)/m.exec(text)?.[1];
  if (version === undefined) {
    const message =
      text === ''
        ? remoteMessages.emptyResponse
        : remoteMessages.unexpectedResponse({ response: text.slice(0, 100) });
    return { kind: 'unreachable', problem: 'closed', words: message };
  }
  const [min = 0, average = 0, max = 0] = fieldValue(text, 'Latency min/avg/max').split('/').map(Number);
  const count = (name: string): number => Number(fieldValue(text, name)) || 0;
  return {
    kind: 'answered',
    tookMs,
    version,
    mode: fieldValue(text, 'Mode'),
    zxid: fieldValue(text, 'Zxid'),
    latencyMs: { min, average, max },
    connections: count('Connections'),
    outstanding: count('Outstanding'),
    perSecond: null,
    znodes: count('Node count'),
    more: mntr === null || isNotWhitelisted(mntr) ? null : parseMntr(mntr),
  };
}

/** Counts packets since the server started or its statistics were reset. */
export function parseReceivedPackets(srvr: string): number {
  return Number(fieldValue(srvr, 'Received')) || 0;
}

function parseMntr(mntr: string): RemoteServerStats['more'] {
  const values = new Map(
    mntr.split('\n').map((line) => [line.split('\t')[0] ?? '', line.split('\t')[1] ?? '']),
  );
  const count = (name: string): number => Number(values.get(name)) || 0;
  const uptime = values.get('zk_uptime');
  return {
    watches: count('zk_watch_count'),
    dataBytes: count('zk_approximate_data_size'),
    uptimeMs: uptime === undefined ? null : Number(uptime) || 0,
  };
}

function fieldValue(text: string, name: string): string {
  return (
    text
      .split('\n')
      .find((line) => line.startsWith(`${name}: `))
      ?.slice(name.length + 2)
      .trim() ?? ''
  );
}
