/** Forced quorum recovery through the CLI, using only the commands that it prints. */
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { repositoryRoot } from '#build/make.js';
import { createZnode, readEnsemble, sendCommand, waitForHealth } from './testing/instance-console.ts';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

const dataDirectory = (member: number): string => join(home.folder, 'data/members', String(member), 'data');

/** Hashes all file names and contents. */
function hashFolder(folder: string): string {
  const hash = createHash('sha256');
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  for (const file of files.sort()) hash.update(file).update(readFileSync(file));
  return hash.digest('hex');
}

async function stop({ child, ended }: StartedInstance): Promise<void> {
  child.kill('SIGTERM');
  await ended;
}

/** Extracts the arguments of each `muster` command suggested in the output. */
const suggestedCommands = (text: string): string[][] =>
  [...text.matchAll(/^ {2}muster (.+)$/gm)].map(([, line = '']) => line.split(' '));

async function run(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await home.run(args);
  if (code !== 0) throw new Error(`muster ${args.join(' ')} exited with code ${code}: ${stderr}`);
  return String(stdout);
}

const previewSchema = z.object({
  dryRun: z.literal(true),
  recommended: z.number().nullable(),
  members: z.array(z.object({ member: z.number(), directory: z.object({ kind: z.string() }) })),
  plan: z
    .object({
      id: z.string().regex(/^[0-9a-f]{12}$/),
      survivor: z.number(),
      kept: z.object({ last: z.object({ index: z.number(), term: z.number() }) }),
      lost: z.array(
        z.object({ holder: z.string(), from: z.number(), to: z.number(), entries: z.array(z.unknown()) }),
      ),
      committed: z.object({ from: z.number(), to: z.number(), entries: z.array(z.unknown()) }).nullable(),
      unseen: z.array(z.number()),
      appended: z.object({ index: z.number(), term: z.number() }),
      givenUp: z.array(z.number()),
      warnings: z.array(z.string()),
    })
    .nullable(),
  refusals: z.array(z.object({ code: z.string(), what: z.string(), meaning: z.string(), todo: z.string() })),
});

/** Creates a three-member ensemble with a few znodes and shuts it down cleanly. */
async function prepareStoppedEnsemble(): Promise<void> {
  const up = await home.up();
  for (const name of ['a', 'b', 'c']) await createZnode(up, `/${name}`, name);
  await stop(up);
}

describe('with two of three data directories lost', () => {
  it('the printed commands restore three voters and fence the old incarnations', async () => {
    await prepareStoppedEnsemble();
    const copies = join(home.folder, 'zombies');
    cpSync(dataDirectory(2), join(copies, '2'), { recursive: true });
    for (const lost of [2, 3]) rmSync(dataDirectory(lost), { recursive: true });
    const { term } = previewSchema.parse(await home.json('recover', '--survivor', '1')).plan?.kept.last ?? {
      term: 0,
    };

    const [first = []] = suggestedCommands(await run('recover'));
    expect(first).toEqual(['recover', '--survivor', '1']);
    const planned = await run(...first);
    expect(planned).toContain('unknown    data of member 2, member 3');
    const [confirm = []] = suggestedCommands(planned);
    const recovered = await run(...confirm);
    expect(recovered).toMatch(/archive\/\S+-member-1-before-recovery/);
    const [start = [], ...replacements] = suggestedCommands(recovered);
    expect([start, ...replacements]).toEqual([
      ['up'],
      ['member', 'replace', '2'],
      ['member', 'replace', '3'],
    ]);
    const up = await home.up(...start.slice(1));
    expect((await readEnsemble(up)).members).toMatchObject([
      { id: 1, membership: 'voter' },
      { id: 2, membership: 'lost' },
      { id: 3, membership: 'lost' },
    ]);
    for (const command of replacements) await run(...command);
    await waitForHealth(up, 'healthy');
    const after = await readEnsemble(up);
    expect(after.health.total).toBe(3);
    expect(after.term).toBeGreaterThan(term + 1_000);
    for (const name of ['a', 'b', 'c']) expect(await run('get', `/${name}`)).toBe(name);
    await home.json('set', '/a', 'again');

    await home.json('stop', '2');
    renameSync(dataDirectory(2), join(copies, 'new-2'));
    cpSync(join(copies, '2'), dataDirectory(2), { recursive: true });
    const fencedStart = await home.run(['start', '2']);
    expect([fencedStart.code, fencedStart.stderr]).toEqual([
      1,
      expect.stringContaining('was removed from the ensemble'),
    ]);
    rmSync(dataDirectory(2), { recursive: true });
    renameSync(join(copies, 'new-2'), dataDirectory(2));
    await home.json('start', '2');
  });

  it('planning changes no files, and an outdated plan is rejected', async () => {
    await prepareStoppedEnsemble();
    for (const lost of [2, 3]) renameSync(dataDirectory(lost), join(home.folder, `lost-${lost}`));
    const before = hashFolder(join(home.folder, 'data'));
    const preview = previewSchema.parse(await home.json('recover', '--survivor', '1'));
    expect(preview).toMatchObject({
      recommended: 1,
      members: [
        { member: 1, directory: { kind: 'readable' } },
        { member: 2, directory: { kind: 'absent' } },
        { member: 3, directory: { kind: 'absent' } },
      ],
      plan: { survivor: 1, lost: [], unseen: [2, 3], givenUp: [2, 3] },
      refusals: [],
    });
    const id = preview.plan?.id ?? '';
    expect(previewSchema.parse(await home.json('recover', '--survivor', '1')).plan?.id).toBe(id);
    await home.json('recover', '--survivor', '1', '--confirm', id, '--dry-run');
    await home.json('wal', 'inspect', '1');
    await run('wal', 'verify', '1');
    expect(hashFolder(join(home.folder, 'data'))).toBe(before);

    // With a second data directory back, a majority can start.
    renameSync(join(home.folder, 'lost-2'), dataDirectory(2));
    const refused = await home.run(['recover', '--survivor', '1', '--confirm', id, '--json']);
    expect(refused.code).toBe(1);
    expect(JSON.parse(String(refused.stdout))).toMatchObject({
      ok: false,
      error: { code: 'majorityStarts' },
    });
    rmSync(dataDirectory(2), { recursive: true });
    const other = await home.run(['recover', '--survivor', '1', '--confirm', '000000000000', '--json']);
    expect(JSON.parse(String(other.stdout))).toMatchObject({ ok: false, error: { code: 'planChanged' } });
    expect(await home.run(['recover', '--confirm', id])).toMatchObject({ code: 2 });
    expect(hashFolder(join(home.folder, 'data'))).toBe(before);
  });

  it('the plan recommends a survivor and lists the unreadable and fenced members', {
    tags: ['exhaustive'],
  }, async () => {
    const up = await home.up();
    await createZnode(up, '/shared', 'x');
    await sendCommand(up, 'member.kill', { member: 3 });
    await createZnode(up, '/later', 'y');
    await stop(up);
    rmSync(dataDirectory(1), { recursive: true });
    rmSync(join(dataDirectory(2), 'log'), { recursive: true });
    // Member 2 has lost a log that included the later write, so it would not vote for member 3.
    const preview = await home.run(['recover', '--survivor', '3', '--json']);
    const parsed = previewSchema.parse(JSON.parse(String(preview.stdout)));
    expect(parsed.recommended).toBe(3);
    expect(parsed.members.map(({ directory }) => directory.kind)).toEqual(['absent', 'readable', 'readable']);
    expect(parsed.refusals).toEqual([]);
    expect(parsed.plan).toMatchObject({ unseen: [1], givenUp: [1, 2] });
  });
});

describe('recovery with a running instance', () => {
  it('counts committed entries held only by lost members, even after shutdown', async () => {
    const up = await home.up();
    await sendCommand(up, 'member.stop', { member: 1 });
    for (const path of ['/a', '/b', '/c']) await createZnode(up, path);
    const commits = async () => (await readEnsemble(up)).members.map(({ report }) => report?.commit ?? 0);
    const lag = async () => commits().then(([own = 0, ...others]) => Math.max(...others) - own);
    await expect.poll(lag, { timeout: 30_000 }).toBeGreaterThanOrEqual(4);
    await stop(up);
    for (const lost of [2, 3]) rmSync(dataDirectory(lost), { recursive: true });
    // Elections on a busy machine add entries, so the count has no upper bound.
    const lost = /lose +at least (\d+) committed entries/.exec(await run('recover', '--survivor', '1'))?.[1];
    expect(Number(lost)).toBeGreaterThanOrEqual(3);
  });

  it('recovers from the survivor and serves clients again', { tags: ['exhaustive'] }, async () => {
    const up = await home.up();
    await createZnode(up, '/kept', 'x');
    for (const lost of [2, 3]) {
      await sendCommand(up, 'member.kill', { member: lost });
      rmSync(dataDirectory(lost), { recursive: true });
    }
    expect(await run('recover')).toContain('intact, running');
    const planned = await run('recover', '--survivor', '1');
    expect(planned).toMatch(/running members will be stopped first: 1;/);
    const [confirm = []] = suggestedCommands(planned);
    const wrong = await home.run([...confirm.slice(0, -1), '000000000000', '--json']);
    expect(JSON.parse(String(wrong.stdout))).toMatchObject({ ok: false, error: { code: 'planChanged' } });
    const replacements = suggestedCommands(await run(...confirm));
    expect(replacements).toEqual([
      ['member', 'replace', '2'],
      ['member', 'replace', '3'],
    ]);
    expect(await run('get', '/kept')).toBe('x');
    for (const command of replacements) await run(...command);
    await expect
      .poll(async () => (await readEnsemble(up)).health)
      .toEqual(expect.objectContaining({ level: 'healthy', total: 3 }));
    expect((await home.run(['recover', '--survivor', '1'])).code).toBe(1);
  });
});

describe('muster wal', () => {
  it('inspects and exports the logs of running and stopped members', async () => {
    const up = await home.up();
    await createZnode(up, '/seen', 'x');
    expect(await home.json('wal', 'inspect', '1')).toMatchObject({
      directories: [{ member: 1, live: true, holds: { identity: { member: 1 }, damage: [] } }],
    });
    // Member 1 wins the tie only while the logs are equal, and the running members append at different times.
    await expect
      .poll(() => home.json('recover'), { timeout: 30_000 })
      .toMatchObject({ majority: [1, 2, 3], recommended: 1, refusals: [] });
    await stop(up);
    const lines = (await run('wal', 'export', '1')).trimEnd().split('\n');
    const entries = lines.map((line) =>
      z
        .object({ index: z.number(), operation: z.string(), zxid: z.string().nullable() })
        .parse(JSON.parse(line)),
    );
    expect(entries[0]).toEqual({ index: 1, operation: 'membership', zxid: String(2 ** 32) });
    expect(entries.some(({ operation }) => operation === 'create')).toBe(true);
    const { entries: selected } = await home.json('wal', 'export', '1', '--from', '2', '--count', '1');
    expect(selected).toMatchObject([{ index: 2, payload: expect.any(String) }]);
    expect(await home.json('wal', 'verify')).toMatchObject({
      directories: [{ isWhole: true }, { isWhole: true }, { isWhole: true }],
    });
    expect(await home.json('wal', 'inspect', '--dir', dataDirectory(2))).toMatchObject({
      directories: [{ member: null, holds: { identity: { member: 2 } } }],
    });
    expect((await home.run(['wal', 'export'])).code).toBe(2);
    expect((await home.run(['wal', 'inspect', '9'])).code).toBe(1);
    expect((await home.run(['wal', 'inspect', '--dir', join(home.folder, 'nowhere')])).code).toBe(1);
  });
});
