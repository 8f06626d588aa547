/** Shows whether a service works after two expiries, from its effects on an Apache server. It uses no rule of `muster test`. */

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { childPathOf } from '#base/path.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { type ExternalProgram, startExternal } from '../external-program.ts';
import { argumentsOf, type Part, type Variant } from './variants.ts';

/** The services ask for a session timeout of 4 s. */
const suspensionMs = 6_500;
const observationMs = 8_000;

/** Returns the parts that are broken after the first expiry that breaks any. */
export async function probeService(
  variant: Variant,
  {
    command,
    args,
    connect,
  }: { readonly command: string; readonly args: readonly string[]; readonly connect: string },
): Promise<{ readonly broken: readonly Part[]; readonly expiries: number }> {
  const root = `/${randomUUID()}`;
  const client = createZkClient({ servers: connect });
  await expectSuccess(client.create({ path: root }));
  const service = startExternal({ command, args: [...args, connect + root, ...argumentsOf(variant)] });
  try {
    for (let expiries = 0; ; expiries += 1) {
      await service.untilLine(`READY ${expiries}`);
      const broken = await findBroken(variant, { client, service, root });
      if (broken.length > 0 || expiries === 2) return { broken, expiries };
      process.kill(service.pid, 'SIGSTOP');
      await sleep(suspensionMs);
      process.kill(service.pid, 'SIGCONT');
    }
  } finally {
    service.kill();
    await service.finish();
    await client.close();
  }
}

async function findBroken(
  { paths, pauseMs }: Variant,
  {
    client,
    service,
    root,
  }: { readonly client: ZkClient; readonly service: ExternalProgram; readonly root: string },
): Promise<readonly Part[]> {
  const [value, child] = [randomUUID(), randomUUID()];
  await expectSuccess(client.setData({ path: root + paths.dataWatch, data: Buffer.from(value) }));
  await expectSuccess(client.create({ path: childPathOf(root + paths.childWatch, child) }));
  const version = async () => (await expectSuccess(client.exists(root + paths.loop)))?.version ?? 0;
  const [before, linesBefore] = [await version(), service.lines.length];
  await sleep(observationMs);
  const loops = (((await version()) - before) * (pauseMs.min + pauseMs.max)) / 2 / observationMs;
  const lines = service.lines.slice(linesBefore);
  const parent = root + paths.registration;
  const names = await expectSuccess(client.getChildren(parent));
  const stats = await Promise.all(
    names.map(async (name) => await expectSuccess(client.exists(childPathOf(parent, name)))),
  );
  const callbacks = (text: string) => service.lines.filter((line) => line.includes(text)).length;
  const works: Readonly<Record<Part, boolean>> = {
    registration: stats.length === 1 && Boolean(stats[0]?.ephemeralOwner),
    dataWatch: callbacks(value) === 1,
    childWatch: callbacks(child) === 1,
    loop: loops > 0.5 && loops < 1.5 && lines.filter((line) => line === 'conflict').length < 2,
  };
  return (Object.keys(works) as Part[]).filter((part) => !works[part]);
}
