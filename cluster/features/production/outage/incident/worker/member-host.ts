/** A server of the ZooKeeper engine as a host. Muster stops and starts it, as a platform does a container. */
import { existsSync } from 'node:fs';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ok } from '#base/result.ts';
import type { ConsoleClient } from '#control/console-server/console-client.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import type { ContainerControl, ControlledHost } from '#features/production/outage/hosts/control.ts';
import type { CommandResult, HostOptions } from '#features/production/outage/hosts/host.ts';
import { openMachine } from '#features/production/outage/hosts/machine.ts';
import { createHost } from '#features/production/outage/hosts/open-hosts.ts';
import type { Source } from '#features/production/outage/hosts/sources.ts';
import { keepingOwnPorts, withCutLinks } from '#features/production/outage/incident/proxied-links.ts';
import type { Site } from '#features/production/outage/repair-plan/site.ts';
import { configuredDirectories } from '#zookeeper-files/input/configured-directories.ts';

export function memberHost(
  member: number,
  dataFolder: string,
  client: ConsoleClient,
  options: HostOptions & { readonly original?: Site['original'] },
): ControlledHost {
  const { data, log } = memberFolders(dataFolder, member);
  // This computer may also run a real server, whose unit and logs the collection must not find.
  const source = {
    scheme: 'local',
    name: '',
    config: join(data, '../conf/zoo.cfg'),
    unit: 'muster-member',
  } as const;
  function openHost(folders: Pick<Source, 'dataDir' | 'dataLogDir'> = {}): ControlledHost {
    const machine = openMachine({ ...source, ...folders }, options);
    const manifest = {
      ...machine.manifest,
      originalId: options.original?.id?.toString(),
      originalName: options.original?.name,
      unit: undefined,
      startChecked: undefined,
      configuredDataDir: folders.dataDir,
      configuredDataLogDir: folders.dataLogDir,
    };
    return createHost({ ...machine, manifest }, `server-${member}`);
  }
  const host = openHost();
  const state: ContainerControl['state'] = async () => {
    const ensemble = await client.command('ensemble.read', {});
    if (!ensemble.ok) return ensemble;
    return ok(
      ensemble.value.members.some(({ id, process }) => id === member && 'pid' in process)
        ? 'running'
        : 'stopped',
    );
  };
  async function control(operation: 'start' | 'stop'): Promise<CommandResult> {
    const before = await state();
    const isDone = before.ok && before.value === (operation === 'start' ? 'running' : 'stopped');
    const result = isDone ? before : await client.command(`member.${operation}`, { member });
    return result.ok ? { exitCode: 0, output: '' } : { exitCode: 1, output: String(result.error.what) };
  }
  return {
    ...host,
    container: {
      state,
      start: () => control('start'),
      stop: () => control('stop'),
      describe: (operation) => [`muster ${operation} ${member} --data ${dataFolder}`],
    },
    run: (request) => keepingOwnPorts(dataFolder, member, () => host.run(request)),
    async collect(request) {
      // The folders in `zoo.cfg` are relative, and only a running process shows the collection their base.
      const { data: dataDir, logs: dataLogDir } = configuredDirectories(dataFolder, member);
      const result = await openHost({ dataDir, dataLogDir }).collect(request);
      const logs = join(request.folder, host.name, 'logs');
      await rm(logs, { recursive: true, force: true });
      if (existsSync(log)) await cp(log, logs, { recursive: true });
      if (!result.ok) return result;
      const ensemble = await client.command('ensemble.read', {});
      if (!ensemble.ok) return ensemble;
      const file = join(request.folder, host.name, 'result.txt');
      await writeFile(
        file,
        withCutLinks(await readFile(file, 'utf8'), member, ensemble.value.health.reasons),
      );
      return result;
    },
  };
}
