/** Parses Apache ZooKeeper's `srvr` and `mntr` responses. */
import type { ServerFacts, ServerLook } from '../api/connections.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';

const withheld = /is not executed because it is not in the whitelist/;
const notServing = /not currently serving requests/;

export function isWithheld(text: string): boolean {
  return withheld.test(text);
}

/** `mntr` is null if unavailable. The caller sets `perSecond`, which requires two polls. */
export function stateOf(
  srvr: { readonly text: string; readonly tookMs: number },
  more: string | null,
): ServerLook['state'] {
  const { text, tookMs } = srvr;
  if (isWithheld(text)) return { kind: 'withheld' };
  if (notServing.test(text)) return { kind: 'notServing' };
  const version = /^Zookeeper version: ([^\s,-]+)/m.exec(text)?.[1];
  if (version === undefined) {
    const words =
      text === ''
        ? remoteMessages.emptyResponse
        : remoteMessages.unexpectedResponse({ response: text.slice(0, 100) });
    return { kind: 'unreachable', problem: 'closed', words };
  }
  const [min = 0, average = 0, max = 0] = textAfter(text, 'Latency min/avg/max').split('/').map(Number);
  const count = (name: string): number => Number(textAfter(text, name)) || 0;
  return {
    kind: 'answered',
    tookMs,
    version,
    mode: textAfter(text, 'Mode'),
    zxid: textAfter(text, 'Zxid'),
    latencyMs: { min, average, max },
    connections: count('Connections'),
    outstanding: count('Outstanding'),
    perSecond: null,
    znodes: count('Node count'),
    more: more === null || isWithheld(more) ? null : moreOf(more),
  };
}

/** Counts packets since the server started or its statistics were reset. */
export function receivedIn(srvr: string): number {
  return Number(textAfter(srvr, 'Received')) || 0;
}

function moreOf(mntr: string): ServerFacts['more'] {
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

function textAfter(text: string, name: string): string {
  return (
    text
      .split('\n')
      .find((line) => line.startsWith(`${name}: `))
      ?.slice(name.length + 2)
      .trim() ?? ''
  );
}
