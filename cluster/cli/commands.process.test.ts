import { mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { currentFormula, type PastRun } from '#api/drills/drill-report.ts';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from '#verify/e2e/testing/muster-process.ts';

const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
let servers: string;
beforeAll(async () => {
  servers = (await home.up('--members', '1')).ready.connect;
});
afterAll(() => home.cleanUp());

describe('rm --recursive', () => {
  async function createAndPreview(path: string): Promise<string> {
    await home.json('create', path);
    await home.json('create', `${path}/old`);
    const plan = await home.json('rm', '-r', path);
    expect(plan).toMatchObject({ dryRun: true, znodes: 2 });
    return String(plan['id']);
  }

  it('deletes only after confirmation and takes a backup first', async () => {
    const id = await createAndPreview('/a');
    expect(await home.json('rm', '-r', '/a', '--confirm', id, '--dry-run')).toMatchObject({ znodes: 2 });
    expect((await home.run(['rm', '-r', '/a/old', '--confirm', id])).stderr).toContain(
      'not valid for /a/old',
    );
    const result = await home.json('rm', '--recursive', '/a', '--confirm', id);
    expect(result).toMatchObject({ deleted: 2, left: 0 });
    expect(await home.json('backup', 'compare', String(result['backup']))).toMatchObject({ removed: 2 });
  });

  it('keeps znodes created after the preview and exits with 1', async () => {
    const id = await createAndPreview('/b');
    await home.json('create', '/b/new');
    const { code, stdout } = await home.run(['rm', '-r', '/b', '--confirm', id, '--no-backup']);
    expect(code).toBe(1);
    expect(String(stdout)).toContain('/b/new: created or modified after the preview');
    expect(String(stdout)).not.toContain('backup');
    expect(await home.json('ls', '/b')).toMatchObject({ children: ['new'] });
  });

  it.each([
    ['-r /', 'refused'],
    ['-r /missing', 'noNode'],
    ['-r /missing -v 0', 'usage'],
    ['/missing --dry-run', 'usage'],
  ])('rejects rm %s', async (args, code) => {
    const { stdout } = await home.run(['rm', ...args.split(' '), '--json']);
    expect(JSON.parse(String(stdout))).toMatchObject({ ok: false, error: { code } });
  });
});

it.each([
  ['passed', 'score 87 of 100'],
  ['aborted', 'not scored'],
] as const)('prints only the report path to stdout and the result "%s" to stderr', async (result, score) => {
  const run = `D01-${result}`;
  const summary: PastRun = {
    run,
    drill: 'D01',
    engine: 'raft',
    isUnsafe: false,
    startedAtMs: 0,
    operator: 'person',
    autopilot: false,
    unassisted: false,
    formula: currentFormula,
    result,
    total: 87,
    detectMs: null,
    locateMs: null,
    recoverMs: null,
    lost: 0,
    excess: 0,
    unsafePoints: 0,
  };
  const folder = join(home.folder, 'drills/history', run);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'summary.json'), JSON.stringify(summary));
  writeFileSync(join(folder, 'report.html'), '');
  const { stdout, stderr } = await home.run(['drill', 'report', run]);
  expect(String(stdout)).toBe(`${join(folder, 'report.html')}\n`);
  expect(stderr).toBe(`${run}: ${result}, ${score}.\n`);
});

it('applies valid options to a saved connection and keeps its other settings', async () => {
  const connect = (...args: string[]) => home.start('connect', ...args, '--no-open', '--json');
  const first = await connect(servers, '--name', 'saved', '--environment', 'staging');
  expect((await connect('saved')).line).toBe(first.line);

  expect((await home.run(['connect', 'saved', '--ca', join(home.folder, 'missing.pem')])).code).toBe(1);
  expect(await home.json('connect')).toMatchObject({ connections: [{ tls: null }] });

  const caFile = String((await home.json('certificates'))['authority']);
  await connect('saved', '--ca', relative('.', caFile));
  expect((await first.ended).code).toBe(0);
  expect(await home.json('connect')).toMatchObject({
    connections: [{ name: 'saved', servers, environment: 'staging', protection: 'confirm', tls: { caFile } }],
  });
});
