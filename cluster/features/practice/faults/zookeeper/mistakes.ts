/** Computes the text of a ZooKeeper server's configuration file with an operator's mistake in it (fault F21). */

import type { FaultOf } from '#api/faults/faults.ts';
import { unreachable } from '#base/assert.ts';
import { parseProperties, replaceAssignments, withProperty } from '#base/properties.ts';
import { listedServers, withHeapOption } from '#control/drivers/zookeeper/configuration.ts';
import { serverHostName } from '#control/drivers/zookeeper/hosts-file.ts';
import { mistypedFolder } from '#control/supervisor/misconfiguration.ts';
import { appendLines, type ConfigurationChange } from './configuration-file.ts';

type Misconfiguration = FaultOf<'misconfigure'>;
export type Mistake = Misconfiguration & {
  readonly setting: Exclude<Misconfiguration['setting'], 'dataPermissions'>;
};

interface Server {
  readonly id: number;
  /** The ids of all servers in the ensemble. */
  readonly ids: readonly number[];
  /** Returns a different unused loopback port on each call. */
  readonly unusedPort: () => number;
}

export function fileOf({ setting }: Pick<Mistake, 'setting'>): ConfigurationChange['file'] {
  if (setting === 'memberId') return 'data/myid';
  return setting === 'systemProperty' || setting === 'heapSize' ? 'conf/java.env' : 'conf/zoo.cfg';
}

export function withMistake(text: string, { setting, name, value }: Mistake, server: Server): string {
  const { id, ids, unusedPort } = server;
  const properties = parseProperties(text);
  const listed = listedServers(properties).map((line) => line.id);
  const setServers = (
    start: string,
    changed: readonly number[],
    change: (old: string, other: number) => string | null,
  ) =>
    changed.reduce(
      (result, other) =>
        withProperty(result, `server.${other}`, change(properties.get(`server.${other}`) ?? '', other)),
      start,
    );
  const unusedPorts = () => `:${unusedPort()}:${unusedPort()}`;
  const changePorts = (isChanged: (other: number) => boolean): string =>
    setServers(text, listed.filter(isChanged), (old) => old.replace(/:\d+:\d+/, unusedPorts));
  switch (setting) {
    case 'peerAddresses':
      return changePorts((other) => other !== id);
    case 'ownAddress':
      return changePorts((other) => other === id);
    case 'memberId':
      return text.replace(/\d+/, String(value ?? ids.find((other) => other !== id) ?? id + 1));
    case 'dataFolder':
      return withProperty(text, 'dataDir', mistypedFolder(properties.get('dataDir') ?? ''));
    case 'serverList': {
      const wanted = value === null ? [id] : String(value).split(',').map(Number);
      const kept = setServers(
        text,
        listed.filter((other) => !wanted.includes(other)),
        () => null,
      );
      const added = [...new Set(wanted)].filter((other) => !listed.includes(other));
      return setServers(kept, added, () => `127.0.0.1${unusedPorts()}`);
    }
    case 'peerNames':
      return setServers(
        text,
        listed.filter((other) => other !== id),
        (old, other) => old.replace(/^.*?(?=:\d+:\d+)/, serverHostName(other, String(value ?? 'staging'))),
      );
    case 'ownServerLine':
      // The line stays as a comment, because no other file has the server's own ports.
      return replaceAssignments(text, (property, lines) =>
        property.name === `server.${id}` ? lines.replace(/^(?=.)/gm, '#') : lines,
      );
    case 'heapSize':
      return withHeapOption(text, `-Xmx${value ?? 32}m`);
    case 'property':
      return withProperty(text, String(name), String(value));
    case 'systemProperty':
      // The JVM uses the last value of a property.
      return appendLines(text, [`JVMFLAGS="$JVMFLAGS -D${name}=${value}"`]);
    default:
      return unreachable(setting);
  }
}
