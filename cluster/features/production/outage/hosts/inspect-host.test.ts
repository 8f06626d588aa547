import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { apiFailure } from '#control/console-server/failures.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import type { InspectedHost } from '../start-inspection/inspect-start.ts';
import { valuesOf } from './collection-files.ts';
import { inspectNextStart } from './inspect-host.ts';
import type { Platform } from './platform.ts';

type Inspection = Parameters<typeof inspectNextStart>[1];

const login = '-Djava.security.auth.login.config=/etc/jaas.conf';
const nextStart = (flags: readonly string[], mounted: readonly object[] = []) => ({
  mounted,
  changes: { command: { flags } },
  running: { command: { flags: ['-Xmx1g'] } },
});
const mountedFile = (path: string, isSame: boolean) => ({ path, isSame, next: { text: 'tickTime=1' } });

function sampleInspection(next: object | null, changes: object = {}) {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'result.txt'), '# muster collect\nconfig=/conf/zoo.cfg\n');
  const platform = {
    container: null,
    source: {},
    runner: { options: {} },
    ...changes,
  } as unknown as Platform;
  const read = vi.fn(async (_host: InspectedHost) => next);
  const describe = async () => ({ nextStart: 'read\nprocess=stopped', startFailure: undefined });
  const collect = vi.fn<Inspection['collect']>(async () => null);
  const inspection = {
    name: 'zk-1',
    folder,
    inspector: { read, describe },
    collect,
    onScript: vi.fn(),
    onOutput: vi.fn(),
  } as unknown as Inspection;
  return { read, collect, run: () => inspectNextStart(platform, inspection), values: () => valuesOf(folder) };
}

it.each([
  ['nothing has changed', nextStart(['-Xmx1g']), null],
  ['the heap has changed', nextStart(['-Xmx2g']), null],
  ['the login has changed', nextStart([login]), { nextFlags: [login] }],
  ['the mounted configuration is the same', nextStart([], [mountedFile('/conf/zoo.cfg', true)]), null],
  ['another mounted file was replaced', nextStart([], [mountedFile('/conf/java.env', false)]), null],
  [
    'the mounted configuration was replaced',
    nextStart([], [mountedFile('/conf/zoo.cfg', false)]),
    { configText: 'tickTime=1', nextFlags: [] },
  ],
])('collects again only what the next start reads differently: %s', async (_, next, settings) => {
  const { run, collect, values } = sampleInspection(next);
  expect(await run()).toBeNull();
  expect(collect.mock.calls).toEqual(settings === null ? [] : [[settings]]);
  expect(Object.fromEntries(values())).toEqual({
    config: '/conf/zoo.cfg',
    nextStart: 'read process=stopped',
  });
});

it('records no next start if the inspection or the second collection fails', async () => {
  const [unread, uncollected] = [sampleInspection(null), sampleInspection(nextStart([login]))];
  const error = apiFailure('operationFailed', 'Connection refused');
  uncollected.collect.mockResolvedValue(error);
  expect([await unread.run(), await uncollected.run()]).toEqual([null, error]);
  expect([unread, uncollected].map(({ values }) => values().has('nextStart'))).toEqual([false, false]);
});

it.each([
  [{}, 'host'],
  [{ source: { supervisor: 'script' } }, 'script'],
  [{ source: { supervisor: 'manual' } }, 'other'],
  [{ container: {} }, 'other'],
])('takes the platform %j for the supervisor %s', async (platform, supervisor) => {
  const { run, read } = sampleInspection(null, platform);
  await run();
  expect(read.mock.calls[0]?.[0].supervisor).toBe(supervisor);
});

it.each([
  [0, 'facts'],
  [1, null],
])('takes the output of a script that exits with %i for %s', async (exitCode, expected) => {
  async function run(_command: unknown, { read }: { read(chunks: AsyncIterable<Buffer>): Promise<void> }) {
    await read(Readable.from([Buffer.from('muster-output-followsfacts')]));
    return { exitCode };
  }
  const inspection = sampleInspection(null, { runner: { options: {}, run }, shell: () => [] });
  await inspection.run();
  expect(await inspection.read.mock.calls[0]?.[0].runTrial({})).toBe(expected);
});
