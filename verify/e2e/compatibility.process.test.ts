/** Everything that a released version stored still opens, and what it offered works unless Upgrading announces a change. See `testing/released-home.ts` for the fixtures. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { RoundResult } from '#api/faults/application-tests.ts';
import type { IncidentProgress } from '#api/outage/incidents.ts';
import { repositoryRoot } from '#build/make.js';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { unfinishedRestart } from '#features/production/outage/incident/restart/restart-incident.ts';
import { SeenInputs } from '#features/production/outage/incident/restart/seen-inputs.ts';
import { isAnnounced, isNewName, lostValues } from './testing/announced-changes.ts';
import { consoleAddress, openConsole } from './testing/instance-console.ts';
import type { StartedInstance } from './testing/muster-process.ts';
import { jsonFields, programFlags, publicSurface } from './testing/public-surface.ts';
import {
  expectFaultsUndone,
  expectRestorableBackup,
  expectStoredTree,
  ReleasedHome,
  readText,
} from './testing/released-ensemble.ts';
import { type Release, readList, unpackHome } from './testing/released-home.ts';
import { readRecording, withStates } from './testing/released-recording.ts';

const programs = join(repositoryRoot, 'dist/node');
const currentFlags = programFlags(programs);
const currentSurface = new Set(await publicSurface());
const createHome = () => new ReleasedHome({ program: join(programs, 'muster.js') });
const readJson = (...path: readonly string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));
function readIncidentState(...folder: readonly string[]) {
  const { version: _format, ...state } = readJson(...folder, 'incident.json');
  return state;
}

const releases = [
  {
    release: '09c37a4',
    backup: '2026-12-25T070449.442Z-200000004.gz',
    drillFile: 'drill.yaml',
    run: 'D01-9erzls',
    formula: 1,
    score: /100 \/ 100.*earlier formula/s,
  },
  {
    release: '5648160c',
    backup: '2026-12-26T122906.728Z-40000000d.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'D01-m722ev',
    formula: 2,
    score: /100 \/ 100/,
  },
  {
    release: '1cc8c8a0',
    backup: '2026-12-27T215334.695Z-20000000d.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'Z11-u905o5',
    formula: 2,
    score: /100 \/ 100/,
  },
  {
    release: '995096af',
    backup: '2026-12-30T010445.362Z-400000006.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'D01-uqd4o2',
    formula: 2,
    score: /100 \/ 100/,
  },
  {
    release: '55281a1b',
    backup: '2026-12-31T024142.814Z-20000000d.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'D01-d7muby',
    formula: 3,
    score: /100 \/ 100/,
  },
  {
    release: '943dcd8e',
    backup: '2027-01-01T032608.817Z-200000006.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'D01-788bkz',
    formula: 4,
    score: /100 \/ 100/,
  },
  {
    release: '6eb4712a',
    backup: '2027-01-01T182806.493Z-200000004.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'D01-c31or9',
    formula: 5,
    score: /100 \/ 100/,
  },
  {
    release: 'f26603d9',
    backup: '2027-01-02T111014.450Z-200000005.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'D01-w3ssga',
    formula: 6,
    score: /100 \/ 100/,
  },
  {
    release: '51c3623f',
    backup: '2027-01-03T072400.875Z-200000004.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'my-drill-pbhsuo',
    formula: 6,
    score: /100 \/ 100/,
  },
  {
    release: '07f928d6',
    backup: '2027-01-04T011103.567Z-300000007.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'my-drill-bytmt6',
    formula: 6,
    score: /100 \/ 100/,
  },
  {
    release: 'd1587baa',
    backup: '2027-01-04T171818.984Z-200000007.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'my-drill-0iexvz',
    formula: 6,
    score: /100 \/ 100/,
  },
  {
    release: 'be890282',
    backup: '2027-01-08T124005.145Z-200000006.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'D12-mccnql',
    formula: 7,
    score: /100 \/ 100/,
  },
  {
    release: '5b7025eb',
    backup: '2027-01-09T210229.963Z-200000005.gz',
    drillFile: 'drills/own/mine.yaml',
    run: 'orders-fail-6g1zuq',
    formula: 8,
    score: /100 \/ 100/,
  },
] as const;

/** All tests of a release share one Raft ensemble. */
const homes = {
  '09c37a4': createHome(),
  '5648160c': createHome(),
  '1cc8c8a0': createHome(),
  '995096af': createHome(),
  '55281a1b': createHome(),
  '943dcd8e': createHome(),
  '6eb4712a': createHome(),
  f26603d9: createHome(),
  '51c3623f': createHome(),
  '07f928d6': createHome(),
  d1587baa: createHome(),
  be890282: createHome(),
  '5b7025eb': createHome(),
};
const instances = {} as Record<Release, StartedInstance>;

const suites: { readonly release: Release; readonly define: () => void }[] = [];

/** Adds tests to those of each row's release. Only that release's ensemble runs during them. */
function forReleases<Row extends { readonly release: Release }>(
  rows: readonly Row[],
  define: (row: Row) => void,
): void {
  for (const row of rows) suites.push({ release: row.release, define: () => define(row) });
}

const forRelease = (release: Release, define: () => void) => forReleases([{ release }], define);

// These tests run first, because a restored backup would conceal znodes that the data folder has lost.
forReleases(
  [
    { release: '5648160c', paxosBackup: '2026-12-26T122907.347Z-c0000000d.gz', drills: 37 },
    { release: '1cc8c8a0', paxosBackup: '2026-12-27T215524.256Z-170000000d.gz', drills: 43 },
    { release: '995096af', paxosBackup: '2026-12-30T010546.230Z-d00000006.gz', drills: 47 },
    { release: '55281a1b', paxosBackup: '2026-12-31T024243.007Z-d00000007.gz', drills: 50 },
    { release: '943dcd8e', paxosBackup: '2027-01-01T032624.298Z-d00000006.gz', drills: 52 },
  ] as const,
  ({ release, paxosBackup, drills }) => {
    const home = homes[release];
    const { folder } = home;
    const instance = () => instances[release];

    it('keeps the ACL and the sequence number in the Raft data folder', async () => {
      await expectStoredTree(home, instance());
    });

    it('opens the Paxos data folder and its backup', async () => {
      const paxos = createHome();
      onTestFinished(() => paxos.cleanUp());
      unpackHome(release, paxos.folder);
      await expectStoredTree(paxos, await paxos.up('--engine', 'paxos'));
      await expectRestorableBackup(paxos, paxosBackup);
    });

    it('accepts every built-in drill file', async () => {
      const files = readdirSync(join(folder, 'catalogue')).map((name) => join(folder, 'catalogue', name));
      expect(files).toHaveLength(drills);
      expect(await home.json('drill', 'validate', ...files)).toMatchObject({ ok: true, files });
    });

    it('opens the campaign', async () => {
      const client = await openConsole(instance());
      expect(await client.command('drill.campaigns', {})).toMatchObject({
        value: [{ title: 'Basics', engine: 'raft', drills: [{ drill: 'D01' }, { drill: 'D02' }] }],
      });
    });

    it('serves the console and the stored preferences', async () => {
      const { settings, favourites, recent } = readJson(folder, 'preferences.json');
      const { url, token } = consoleAddress(instance());
      const request = { headers: { authorization: `Bearer ${token}` }, signal: AbortSignal.timeout(20_000) };
      expect(await (await fetch(url, request)).text()).toContain('<html');
      const response = await fetch(`${url}preferences`, request);
      // These versions stored their default choice of charts, which now follows the cluster.
      const metrics = { ...settings.metrics, hidden: null };
      const shortcuts = Object.fromEntries(
        Object.entries(settings.shortcuts).map(([name, keys]) => [
          name.replace(/sessions$/, 'clients'),
          keys,
        ]),
      );
      expect(await response.json()).toMatchObject({
        settings: { ...settings, metrics, shortcuts },
        favourites,
        recent,
      });
    });

    it('keeps every route of the admin port', async () => {
      const origin = `http://127.0.0.1:${instance().ready.members[0]?.adminPort}`;
      const missing: string[] = [];
      for (const path of readList(folder, 'admin-routes.txt')) {
        const response = await fetch(`${origin}${path}`, { signal: AbortSignal.timeout(20_000) });
        // Like ZooKeeper's AdminServer, a member answers an unknown command with status 200.
        if ((await response.text()).includes('Unknown command') || response.status === 404)
          missing.push(path);
      }
      expect(missing).toEqual([]);
    });

    it('keeps every flag of the programs that npm scripts run', () => {
      expect(
        readList(folder, 'flags.txt').filter((flag) => !isAnnounced(flag, (it) => currentFlags.includes(it))),
      ).toEqual([]);
    });
  },
);

forRelease('5648160c', () => {
  it('checks the history of a game day', async () => {
    const home = homes['5648160c'];
    const gameDay = join(home.folder, 'game-days/muster-20261226T122940-a890af2e');
    const { code, stdout } = await home.run([
      'check',
      join(gameDay, 'workload/history.jsonl'),
      '--model',
      'znode',
    ]);
    expect(String(stdout)).toContain('47 operations on 21 objects');
    expect(code).toBe(0);
  });
});

const pathIn = (release: Release, name: string) => join(homes[release].folder, name);
const evidence = pathIn('995096af', 'evidence');
const incidents = { '55281a1b': '20261231T024050.099Z-6NCHd2', '943dcd8e': '20270101T032524.059Z-W85iOZ' };
const hosts = [1, 2, 3].map((id) => `local:///srv/zk-${id}/conf/zoo.cfg`);

/** A run that was killed is shown as interrupted. Its phases keep their commands, but their titles were reworded. */
const afterKill = ({ revision, outage, hasChanges, plan }: IncidentProgress) => ({
  revision,
  outage,
  hasChanges,
  plan: { summary: plan?.summary, phases: plan?.phases.map(({ name, steps }) => ({ name, steps })) },
  ending: { outcome: 'interrupted' },
});

forReleases(
  [
    { release: '55281a1b', backupIndex: 'a6304273c3e9', wasKilled: false },
    { release: '943dcd8e', backupIndex: 'a31881d482a0', wasKilled: true },
  ] as const,
  ({ release, backupIndex, wasKilled }) => {
    const home = homes[release];
    const incident = incidents[release];

    it('keeps the hosts of a connection', async () => {
      expect(await home.json('connect')).toMatchObject({
        connections: [{ name: 'saved' }, { name: 'shop', hosts }],
      });
    });

    it('lists and reads the backup of a remote cluster', async () => {
      // The index has the absolute path of the home in which it was written.
      const index = join(home.folder, `backups/index/${backupIndex}.json`);
      const entry = readJson(index);
      const folder = join(home.folder, 'backups', entry.cluster);
      writeFileSync(index, JSON.stringify({ ...entry, folder }));
      const [released] = readJson(home.folder, 'output/backup.json').backups;
      const file = join(folder, released.name);
      expect(await home.json('backup', 'list', '--connection', 'shop')).toMatchObject({
        backups: [{ ...released, file }],
        unreadable: [],
      });
      expect(String((await home.run(['get', '/config', '--dir', file])).stdout)).toBe('first');
    });

    it('shows an unfinished incident with the plan and the diagnosis', async () => {
      const client = await openConsole(instances[release]);
      const { i18n: _keys, ...stored } = readJson(home.folder, 'incidents', incident, 'progress.json');
      const progress = wasKilled ? afterKill(stored) : stored;
      const shown = JSON.parse(JSON.stringify(await client.command('incident.read', { id: incident })));
      expect(shown).toMatchObject({
        value: { state: 'open', origin: 'own', connection: 'shop', sources: hosts, run: 'none', progress },
      });
      expect(
        await client.command('incident.diagnosis', { id: incident, collection: 'evidence-1', revision: 1 }),
      ).toMatchObject({ value: { causes: [{ cause: 'corruptLog', member: 1 }] } });
    });

    it('finds that incident for the next recovery, with the copies to verify against', () => {
      const folder = join(home.folder, 'incidents', incident);
      expect(Incident.find(join(home.folder, 'incidents'), hosts)).toMatchObject({
        value: {
          state: readIncidentState(folder),
          earlierPaths: [1, 2, 3].map((id) => join(folder, `evidence-1/local-${id}`)),
        },
      });
    });
  },
);

forRelease('943dcd8e', () => {
  const id = '20270101T032404.852Z-ZveNaU';
  const folder = pathIn('943dcd8e', 'incidents');

  it('shows an interrupted rolling restart with the last check', async () => {
    const client = await openConsole(instances['943dcd8e']);
    const { i18n: _keys, ...check } = readJson(pathIn('943dcd8e', 'checks/d84ac8289e04.json'));
    const shown = JSON.parse(
      JSON.stringify(await client.command('incident.readRestart', { sources: hosts })),
    );
    expect(shown).toMatchObject({ value: { check, incident: { id, run: 'none' } } });
  });

  it('continues that restart with the server that it has left stopped', () => {
    const restart = unfinishedRestart(folder, hosts);
    expect(restart.id).toBe(id);
    expect(restart.state).toMatchObject(readIncidentState(folder, id));
    expect(restart.state.restart).toMatchObject({ done: ['local-1'], current: { name: 'local-3' } });
  });
});

forRelease('6eb4712a', () => {
  const home = homes['6eb4712a'];
  const read = async (name: 'incident.read' | 'incident.readRestart', input: object) => {
    const client = await openConsole(instances['6eb4712a']);
    return JSON.parse(JSON.stringify(await client.command(name, input as never)));
  };

  it('opens a Kerberos login and a compressed export', async () => {
    const login = { scheme: 'kerberos', user: 'operator@EXAMPLE.COM', service: 'zk' };
    expect(await home.json('connect')).toMatchObject({ connections: [{ login }, {}, { hosts }] });
    await home.json('import', join(home.folder, 'export.jsonl.gz'), '/unpacked');
    expect(await readText(home, '/unpacked/job-0000000000')).toBe('群');
  });

  it('opens a restart check with its inputs', async () => {
    const { i18n: _keys, ...check } = readJson(home.folder, 'checks/d84ac8289e04.json');
    expect(await read('incident.readRestart', { sources: hosts })).toMatchObject({ value: { check } });
    const { fingerprints, settings } = new SeenInputs(home.folder, hosts);
    expect([fingerprints.length, settings.get('local-2')?.get('clientPort')]).toEqual([9, '22812']);
  });

  it('opens an incident, which the next recovery continues', async () => {
    const id = '20270101T182842.729Z-3bVPdn';
    const { revision, plan } = afterKill(readJson(home.folder, 'incidents', id, 'progress.json'));
    expect(await read('incident.read', { id })).toMatchObject({
      value: { state: 'open', origin: 'own', sources: hosts, progress: { revision, plan } },
    });
    expect(Incident.find(join(home.folder, 'incidents'), hosts)).toMatchObject({
      value: { state: readIncidentState(home.folder, 'incidents', id) },
    });
  });
});

forRelease('f26603d9', () => {
  const home = homes.f26603d9;

  it('opens an undo file, which restores a deleted subtree', async () => {
    const id = '20270102-111021-d738';
    const file = join(home.folder, 'undo', `${id}.jsonl`);
    // The file identifies its cluster by the address, and the ensemble takes another port if that one is in use.
    const address = `127.0.0.1:${instances.f26603d9.ready.members[0]?.clientPort}`;
    writeFileSync(file, readFileSync(file, 'utf8').replace('127.0.0.1:31112', address));
    const undo = ['undo', '--connection', address];
    expect(await home.json(...undo)).toMatchObject({
      writes: [{ id, file, operation: 'delete', path: '/flags' }],
      unreadable: [],
    });
    expect((await home.run(['get', '/flags'])).code).toBe(1);
    const preview = await home.json(...undo, id, '--dry-run');
    await home.json(...undo, id, '--allow-writes', address, '--confirm', String(preview['id']));
    expect([await readText(home, '/flags'), await readText(home, '/flags/checkout')]).toEqual(['on', '群']);
  });

  it('opens an archived ensemble, which is listed and can be read', async () => {
    const name = '2027-01-02T111010Z-ensemble';
    expect(await home.json('archive', 'list')).toMatchObject({
      entries: [{ name, archivedAtMs: Date.parse('2027-01-02T11:10:10Z') }],
    });
    const directory = join(home.folder, 'data/archive', name, 'members/1/data');
    const { code, stdout } = await home.run(['wal', 'export', '--dir', directory]);
    expect([code, String(stdout)]).toEqual([0, expect.stringContaining('/archived')]);
  });
});

forRelease('51c3623f', () => {
  const home = homes['51c3623f'];

  it('opens undo files of format 2, which recognize their cluster at any address', async () => {
    const address = `127.0.0.1:${instances['51c3623f'].ready.members[1]?.clientPort}`;
    const values: string[] = [];
    for (const id of ['20270103-072439-bdea', '20270103-072415-cfd6']) {
      const undo = ['undo', id, '--connection', address];
      const preview = await home.json(...undo, '--dry-run');
      await home.json(...undo, '--allow-writes', address, '--confirm', String(preview['id']));
      values.push(await readText(home, '/flags'));
    }
    expect([...values, await readText(home, '/flags/checkout')]).toEqual(['off', 'on', '群']);
  });

  it('opens a fault journal with the fault of one client, and ends that fault', async () => {
    const client = await openConsole(instances['51c3623f']);
    expect(await client.command('fault.list', {})).toMatchObject({
      value: [{ id: 'f2', state: 'healed', client: { name: 'orders/worker-1' } }],
    });
  });

  it("opens a recording with the account of the clients' fault", async () => {
    const client = await openConsole(instances['51c3623f']);
    const listed = await client.command('account.list', { run: 'my-drill-pbhsuo' });
    expect(JSON.stringify(listed)).toContain('Some clients could no longer reach members 1, 2, 3');
  });
});

forReleases([{ release: 'f26603d9' }, { release: '51c3623f' }] as const, ({ release }) => {
  const home = homes[release];

  it('opens the progress in the course, which the console receives', async () => {
    const { settings } = readJson(home.folder, 'preferences.json');
    const { url, token } = consoleAddress(instances[release]);
    const request = { headers: { authorization: `Bearer ${token}` }, signal: AbortSignal.timeout(20_000) };
    expect(await (await fetch(`${url}preferences`, request)).json()).toMatchObject({ settings });
  });
});

forReleases(
  [
    { release: 'f26603d9' },
    { release: '51c3623f' },
    { release: '07f928d6' },
    { release: 'd1587baa' },
    { release: 'be890282' },
    { release: '5b7025eb' },
  ] as const,
  ({ release }) => {
    it('keeps every flag of the programs that npm scripts run', () => {
      const released = readList(homes[release].folder, 'flags.txt');
      expect(released.filter((flag) => !isAnnounced(flag, (it) => currentFlags.includes(it)))).toEqual([]);
    });
  },
);

forRelease('07f928d6', () => {
  const home = homes['07f928d6'];
  const run = 'my-drill-bytmt6';

  it('draws the lanes of a report, with their terms and marks', async () => {
    const page = String((await home.run(['drill', 'report', run, '--format', 'html'])).stdout);
    expect(page).toContain('title="The process of member 1 was ended by SIGKILL." data-mark=');
    expect(page).toMatch(/data-lane="member 2"[^>]*><span title="Leader · term 3"/);
  });

  it('opens a recording with the summary of its failure', async () => {
    const client = await openConsole(instances['07f928d6']);
    const listed = JSON.stringify(await client.command('account.list', { run }));
    expect(listed).toContain(
      '"headline":"Some clients could no longer reach members 1, 2 (the leader) and 3, and member 1 was killed."',
    );
    expect(listed).toContain('"durationMs":2344,"repairedBy":["operator","timer"]');
  });
});

forRelease('d1587baa', () => {
  const home = homes.d1587baa;
  const pages = () => ['routine.txt', 'rare-repairs.txt'].flatMap((name) => readList(home.folder, name));

  it('draws the timeline of a report', async () => {
    const page = String((await home.run(['drill', 'report', 'my-drill-0iexvz', '--format', 'html'])).stdout);
    expect(page).toContain('title="The process of member 3 was ended by SIGKILL." data-mark=');
  });

  it('keeps the functions and the settings of the routine', { tags: ['posix'] }, async () => {
    const functions = pages().flatMap((line) => /^ {4}(zk_\w+)\(\)/.exec(line)?.[1] ?? []);
    expect(functions).toHaveLength(15);
    const folder = join(home.folder, 'server');
    mkdirSync(join(folder, 'data/version-2'), { recursive: true });
    writeFileSync(join(folder, 'data/myid'), '2\n');
    writeFileSync(join(folder, 'zoo.cfg'), `dataDir=${folder}/data\nserver.2=zk-2:2888:3888\n`);
    writeFileSync(
      join(folder, 'server.log'),
      '2027-01-04 10:00:00,000 [myid:2] - WARN  [main] - A warning\n',
    );
    writeFileSync(join(folder, 'zookeeper.jar'), '');
    await home.run(['runbook', 'zookeeper-routine', '--script', join(folder, 'routine.sh')]);
    // These are the printed settings, adapted as an operator would.
    const settings = `CONF=$PWD/zoo.cfg HOST=127.0.0.1 PORT=1 COPY=$PWD JARS=$PWD/zookeeper.jar
      zk_text() { cat server.log; }; zk_pid() { return 1; }`;
    const script = `${settings}\n. ./routine.sh && declare -F ${functions.join(' ')} && zk_conf && zk_log`;
    const { status, stdout, stderr } = spawnSync('bash', ['-c', script], { cwd: folder, encoding: 'utf8' });
    expect([status, stdout], stderr).toEqual([
      0,
      expect.stringMatching(/myid:2.*server\.2=zk-2.*A warning/s),
    ]);
  });
});

forRelease('be890282', () => {
  const home = homes.be890282;

  it('undoes an active fault of every kind, and keeps the policies and the settings', async () => {
    const client = await openConsole(instances.be890282);
    expect(readJson(home.folder, 'data/ensemble.json').members).toHaveLength(7);
    await expectFaultsUndone(home, 'data', 7);
    const ensemble = await client.command('ensemble.read', {});
    expect(ensemble).toMatchObject({ value: { settings: { clients: { connectionsPerAddressMax: 60 } } } });
    const policies = ensemble.ok ? ensemble.value.autopilot.policies : [];
    expect(policies.flatMap(({ policy, on }) => (on ? policy : []))).toEqual([
      'drainSlowDisk',
      'replaceDiverged',
    ]);
  });

  it('undoes the faults of a Paxos ensemble, including an invalid and a removed member', async () => {
    const paxos = createHome();
    onTestFinished(() => paxos.cleanUp());
    unpackHome('be890282', paxos.folder);
    await paxos.up('--engine', 'paxos');
    await expectFaultsUndone(paxos, 'data-paxos', 3);
  });

  it('opens a drill file in each spelling, and lists the new names of the older one', async () => {
    const validate = (name: string) =>
      home.json('drill', 'validate', join(home.folder, `drills/own/${name}.yaml`));
    expect(await validate('manual-names')).toMatchObject({ renamed: [] });
    expect((await validate('older-names'))['renamed']).toHaveLength(40);
  });

  it('opens the incident of the sample outage whole', async () => {
    const id = '20270108T124238.089Z-GlnYyW';
    const client = await openConsole(instances.be890282);
    const stored = (name: string) => readJson(home.folder, 'incidents', id, name);
    expect(lostValues(stored('progress.json'), await client.command('incident.read', { id }))).toEqual([]);
    const diagnosis = await client.command('incident.diagnosis', { id, collection: 'files', revision: 1 });
    expect(lostValues(stored('results/files.json'), diagnosis)).toEqual([]);
  });
});

forRelease('5b7025eb', () => {
  const home = homes['5b7025eb'];

  it('has the history of the tree, and that of a drill run', async () => {
    const { stdout, stderr } = await home.run(['get', '/flags/checkout', '--up-to', '0x20000000a']);
    expect(String(stdout), stderr).toBe('群');
    const client = await openConsole(instances['5b7025eb']);
    expect(
      await client.command('history.znode', {
        path: '/jobs/job-0000000000',
        at: null,
        run: 'orders-fail-6g1zuq',
      }),
    ).toMatchObject({ value: { stat: { dataLength: 3 } } });
  });

  it('opens the saved drill, the campaign and the results of a player', async () => {
    await home.json('drill', 'validate', join(home.folder, 'drills/own/orders-fail.yaml'));
    const { runs } = readJson(home.folder, 'results.json');
    expect(runs).toHaveLength(1);
    expect(await home.json('drill', 'history', '--player', '夜班')).toMatchObject({ runs });
    await home.json('drill', 'import', join(home.folder, 'results.json'));
    // The built-in drills are available only in the built program.
    const env = { ...process.env, MUSTER_HOME: home.folder };
    const args = [join(programs, 'muster.js'), 'drill', 'import', join(home.folder, 'week.json')];
    expect(spawnSync(process.execPath, args, { env, encoding: 'utf8' })).toMatchObject({ status: 0 });
    const client = await openConsole(instances['5b7025eb']);
    expect(await client.command('drill.campaigns', {})).toMatchObject({
      value: [{ title: 'First week', drills: [{ drill: 'D01' }, { drill: 'orders-fail' }] }],
    });
  });
});

forReleases([{ release: '07f928d6' }, { release: 'd1587baa' }] as const, ({ release }) => {
  const home = homes[release];

  it('accepts the options of `muster test`, and keeps its verdicts, JSON fields and JUnit cases', () => {
    const cwd = join(home.folder, 'application');
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [join(programs, 'muster.js'), ...readList(cwd, 'arguments.txt')],
      {
        cwd,
        env: { ...process.env, MUSTER_HOME: home.folder, NODE_PATH: join(repositoryRoot, 'node_modules') },
        encoding: 'utf8',
        timeout: 200_000,
      },
    );
    expect(status, stderr).toBe(1);
    const [released, current] = [readJson(home.folder, 'output/test.json'), JSON.parse(stdout)];
    const fields = jsonFields(current);
    expect(jsonFields(released).filter((field) => !fields.includes(field))).toEqual([]);
    const verdicts = (rounds: readonly RoundResult[]) =>
      rounds.map(({ name, status, findings }) => ({ name, status, kinds: findings.map(({ kind }) => kind) }));
    expect(verdicts(current.rounds)).toEqual(verdicts(released.rounds));
    const cases = (path: string) =>
      readFileSync(join(home.folder, path), 'utf8').match(/ (?:name|type|tests|failures|errors)="[^"]*"/g);
    expect(cases('application/rounds.xml')).toEqual(cases('output/rounds.xml'));
  });
});

const printedOutputs: readonly [Release, string, string[]][] = [
  ['1cc8c8a0', 'du', []],
  ['1cc8c8a0', 'doctor', [pathIn('1cc8c8a0', 'outage.tar.gz')]],
  ['995096af', 'du', []],
  ['995096af', 'doctor', [pathIn('995096af', 'outage.tar.gz')]],
  ['995096af', 'diagnose', [evidence]],
  ['995096af', 'recover', ['--from', evidence, '--out', pathIn('995096af', 'recovered-again')]],
  ['55281a1b', 'du', []],
  ['55281a1b', 'diagnose', [pathIn('55281a1b', `incidents/${incidents['55281a1b']}/evidence-1`)]],
  ['943dcd8e', 'du', []],
  ['943dcd8e', 'diagnose', [pathIn('943dcd8e', `incidents/${incidents['943dcd8e']}/evidence-1`)]],
];

for (const [release, name, args] of printedOutputs)
  forRelease(release, () => {
    it(`keeps the JSON fields of ${name}`, async () => {
      const current = jsonFields(
        JSON.parse(
          String(
            (await homes[release].run([name === 'doctor' ? 'diagnose' : name, '--json', ...args])).stdout,
          ),
        ),
      );
      const released = jsonFields(readJson(pathIn(release, `output/${name}.json`)));
      expect(released.filter((field) => !current.includes(field))).toEqual([]);
    });
  });

forRelease('995096af', () => {
  it.each([
    ['evidence/zk-1.tar.gz', 'first'],
    ['evidence', 'second'],
    ['recovered', 'second'],
  ])('reads %s', async (path, value) => {
    const { code, stdout, stderr } = await homes['995096af'].run([
      'get',
      '/config',
      '--dir',
      pathIn('995096af', path),
    ]);
    expect([code, String(stdout)], stderr).toEqual([0, value]);
  });
});

forReleases(releases, ({ release, backup, drillFile, run, formula, score }) => {
  const home = homes[release];
  const { folder } = home;

  it('keeps every command, flag, field and enum value, and requires no new input', async () => {
    const released = new Set(readList(folder, 'surface.txt'));
    const isOffered = (line: string) =>
      [line, line.replace('muster doctor --', 'muster diagnose --')].some((it) => currentSurface.has(it)) ||
      line === 'muster doctor --from';
    const requiringInput = (line: string) => /^(\S+ input\S*) requires /.exec(line)?.[1];
    expect(
      [...released].filter((line) => requiringInput(line) === undefined && !isAnnounced(line, isOffered)),
    ).toEqual([]);
    expect(
      [...currentSurface].filter(
        (line) =>
          !released.has(line) &&
          !isNewName(line.replace(/.* /, '')) &&
          released.has(`${requiringInput(line)}: object`),
      ),
    ).toEqual([]);
  });

  it('keeps every npm script', () => {
    const { scripts } = readJson(repositoryRoot, 'package.json');
    expect(Object.keys(scripts)).toEqual(expect.arrayContaining([...readList(folder, 'scripts.txt')]));
  });

  it('opens the data folder, the export and the backup', async () => {
    await home.json('import', join(folder, 'export.jsonl'), '/imported');
    expect(await readText(home, '/imported/job-0000000000')).toBe('群');
    await expectRestorableBackup(home, backup);
  });

  it('opens the saved connections and the drill file', async () => {
    const { connections } = readJson(folder, 'connections.json');
    expect(connections[0]).toMatchObject({ name: 'saved', servers: '127.0.0.1:1/app' });
    const byName = (a: { name: string }, b: { name: string }) => a.name.localeCompare(b.name);
    expect(await home.json('connect')).toMatchObject({ connections: connections.toSorted(byName) });
    const shown = await home.json('drill', 'show', join(folder, drillFile));
    expect(JSON.stringify(shown)).toContain('"id":"my-drill"');
  });

  it('lists the run with its score', async () => {
    expect(await home.json('drill', 'history')).toMatchObject({
      runs: expect.arrayContaining([expect.objectContaining({ run, total: 100, formula })]),
    });
    expect(String((await home.run(['drill', 'report', run, '--format', 'md'])).stdout)).toMatch(score);
  });

  it('opens every report and recording whole', async () => {
    const client = await openConsole(instances[release]);
    for (const name of readdirSync(join(folder, 'drills/history'))) {
      const report = await client.command('drill.report', { run: name });
      expect(lostValues(readJson(folder, 'drills/history', name, 'report.json'), report)).toEqual([]);
      const { outline, parts } = readRecording(join(folder, 'drills/history', name, 'recording.bin'));
      expect(lostValues(outline, await client.command('recording.show', { run: name }))).toEqual([]);
      expect(parts).not.toEqual([]);
      for (const stored of parts) {
        const read = await client.command('recording.read', { run: name, part: stored.part });
        const opened = read.ok && read.value.kind === 'recorded' ? read.value.part : null;
        expect(lostValues(withStates(stored), opened && withStates(opened))).toEqual([]);
      }
    }
  });
});

describe.each(releases)('version $release', ({ release }) => {
  beforeAll(async () => {
    unpackHome(release, homes[release].folder);
    instances[release] = await homes[release].up();
  });
  afterAll(() => homes[release].cleanUp());

  for (const suite of suites) if (suite.release === release) suite.define();
});

// A filter can leave out every test of a release, and with them its clean-up.
afterAll(() => Promise.all(Object.values(homes).map((home) => home.cleanUp())));
