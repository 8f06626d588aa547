/** Lists the user's local instances and queries each console for its name and health. */
import { basename } from 'node:path';
import type { RunningInstance } from '../api/instances.ts';
import { ok } from '../base/result.ts';
import { connectConsole } from './console-client.ts';
import { type Instance, readInstances } from './instance-file.ts';
import type { ConsoleNeighbours, ConsoleSupervisor } from './ports.ts';

/** A local instance that takes longer is shown as unresponsive. */
const answerMs = 1_000;

type Described = Pick<RunningInstance, 'name' | 'health'>;

/** `folder` contains the instance files. `self` is this console's ensemble; null if it is remote. */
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
