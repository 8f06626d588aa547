/** The other ensembles of this user that run here, as their own consoles describe them. */
import { basename } from 'node:path';
import type { RunningInstance } from '../api/instances.ts';
import { ok } from '../base/result.ts';
import { connectConsole } from './console-client.ts';
import { type Instance, readInstances } from './instance-file.ts';
import type { ConsoleNeighbours, ConsoleSupervisor } from './ports.ts';

/** They are on this machine: who needs longer hangs, and is shown so. */
const answerMs = 1_000;

type Described = Pick<RunningInstance, 'name' | 'health'>;

/** `folder`: where running instances are listed. `own`: the ensemble that is asked; null: Muster does not run it. */
export function createNeighbours(
  folder: string,
  own: { readonly dataFolder: string; readonly supervisor: Pick<ConsoleSupervisor, 'view'> } | null,
): ConsoleNeighbours {
  return {
    async list() {
      const instances = readInstances(folder).filter(({ connection }) => connection === null);
      return ok(
        await Promise.all(
          instances.map(async (instance): Promise<RunningInstance> => {
            const asked = instance.dataFolder === own?.dataFolder ? own : null;
            const { url, token, dataFolder, startedAtMs, drill } = instance;
            const described = asked === null ? await describe(instance) : asked.supervisor.view();
            return {
              address: `${url}#token=${token}`,
              name: described?.name ?? basename(dataFolder),
              dataFolder,
              startedAtMs,
              drill,
              isAsked: asked !== null,
              health: described?.health ?? null,
            };
          }),
        ),
      );
    },
  };
}

async function describe({ url, token }: Instance): Promise<Described | null> {
  const client = await connectConsole({
    url,
    token,
    connectTimeoutMs: answerMs,
    commandTimeoutMs: answerMs,
  });
  if (!client.ok) return null;
  const view = await client.value.command('ensemble.read', {});
  client.value.close();
  return view.ok ? view.value : null;
}
