// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { created, txn } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { collected, epochs, outline, type Server } from '../testing/collected.ts';
import { diagnoseFiles, type Files, writeEvidence } from '../testing/outages.ts';
import { serverLines } from '../testing/serving-ensemble.ts';

const early = { ...snapshot(0), ...log(create(first + 1, 1)), ...epochs('1', '1') };
const late = { ...early, ...log(create(second + 1, 2)), ...epochs('2', '2') };
const [retired, stopped] = [{ files: early }, { files: late }];
const [follower, leader] = [
  { files: late, mode: 'follower' },
  { files: late, mode: 'leader' },
] as const;

type Lines = readonly string[];
const [three, four, five] = [serverLines(1, 2, 3), serverLines(1, 2, 3, 4), serverLines(1, 2, 3, 4, 5)];

/** `versions` makes the lists dynamic. */
function evidence(servers: readonly (readonly [Server, Lines])[], versions: readonly number[] = []): Files {
  const configurations = servers.flatMap(([, lines], index) => {
    const file = `zk-${index + 1}/conf/zoo.cfg`;
    const version = versions[index]?.toString(16);
    const settings = 'dataDir=/data\ninitLimit=10\nsyncLimit=5\n';
    const list = `${lines.join('\n')}\n`;
    if (version === undefined) return [[file, `${settings}${list}`]];
    return [
      [file, `${settings}reconfigEnabled=true\ndynamicConfigFile=/conf/zoo.cfg.dynamic.${version}\n`],
      [`${file}.dynamic`, list],
    ];
  });
  return { ...collected(servers.map(([server]) => server)), ...Object.fromEntries(configurations) };
}

const reduced = (list: Lines, others: readonly Server[] = [stopped, stopped]) =>
  evidence([
    [stopped, list],
    ...others.map((server) => [server, three] as const),
    [retired, five],
    [retired, five],
  ]);

describe('after five servers were reduced to three', () => {
  it('starts only the three, and names the others', async () => {
    const diagnosis = await diagnoseFiles(reduced(three));
    expect(outline(diagnosis)).toBe('repair: start1 start2 start3 verify');
    expect(diagnosis.plan?.summary.join(' ')).toMatch(/list omits zk-4, zk-5/);
  });

  it('finds no fault while the three serve', async () => {
    const files = evidence([
      [follower, three],
      [follower, three],
      [leader, three],
      [retired, five],
    ]);
    expect(await diagnoseFiles(files)).toMatchObject({ causes: [], plan: null });
  });

  it('forms the quorum before it asks about an outdated list', async () => {
    expect(outline(await diagnoseFiles(reduced(five)))).toBe('evidence: stop1 start2 start3 diagnose');
  });

  it('corrects that list only with its own confirmation, which shows both lists', async () => {
    const files = reduced(five, [follower, leader]);
    const { plan } = await diagnoseFiles(files);
    expect(plan?.kind).toBe('blocked');
    expect(String(plan?.summary[0])).toMatch(/zk-1.* from .*server\.5=.* to .*server\.3=zk-3:2888:3888`\.$/);
    expect(outline(await diagnoseFiles(files, { confirm: [plan?.confirm ?? ''] }))).toBe(
      'repair: stop1 writeServerList1 start1 verify',
    );
  });

  it('takes the list of a follower’s process after a template has reached every file', async () => {
    const files = evidence([stopped, follower, leader, retired, retired].map((it) => [it, five] as const));
    const withFacts = (name: string, ...facts: string[]) => ({
      [`${name}/result.txt`]: `${files[`${name}/result.txt`]}${['editedConfig=yes', ...facts].join('\n')}\n`,
    });
    const { plan } = await diagnoseFiles({
      ...files,
      ...withFacts('zk-2', `runningServers=${three.join('\t')}`),
      ...withFacts('zk-3'),
    });
    expect(plan?.summary.join(' ')).toMatch(/^The server list of zk-1.*omits zk-4, zk-5/);
  });

  it('does not stop a serving member for its list, and does not verify it', async () => {
    const files = evidence([
      [follower, five],
      [follower, three],
      [leader, three],
    ]);
    const diagnosis = await diagnoseFiles(files, { verify: [writeEvidence(files)] });
    expect([diagnosis.plan, diagnosis.isVerified]).toEqual([null, false]);
    expect(String(diagnosis.verification)).toMatch(/^In service, but not safe to restart\. On zk-1/);
  });

  it('does not verify other members than those with which the repair began', async () => {
    const files = evidence([follower, follower, leader].map((server) => [server, three] as const));
    const options = { verify: [writeEvidence(files)], approvedRoles: '1, 2, 3, 4' };
    const { plan, isVerified } = await diagnoseFiles(files, options);
    expect([isVerified, String(plan?.summary[0])]).toEqual([
      false,
      expect.stringMatching(/1, 2, 3, 4 .*1, 2, 3\./),
    ]);
    expect((await diagnoseFiles(files, { ...options, confirm: [plan?.confirm ?? ''] })).isVerified).toBe(
      true,
    );
  });

  it('starts no server of another list than that with which the repair began', async () => {
    const files = evidence([stopped, stopped, stopped, retired, retired].map((it) => [it, five] as const));
    const diagnosis = await diagnoseFiles(files, { approvedRoles: '1, 2, 3' });
    expect([outline(diagnosis), diagnosis.plan?.confirm]).toEqual([
      'blocked: diagnose',
      expect.stringMatching(/^list-/),
    ]);
  });

  it('keeps a retired server in the plan if it has writes of its own', async () => {
    const ownWrite = {
      files: {
        ...early,
        ...log(create(first + 1, 1), create(first + 2, 2)),
        ...snapshot(first + 2, create(first + 1, 1), create(first + 2, 2)),
      },
    };
    const files = evidence([...[1, 2, 3].map(() => [stopped, three] as const), [ownWrite, four]]);
    const diagnosis = await diagnoseFiles(files);
    expect([outline(diagnosis), typeof diagnosis.plan?.confirm]).toEqual(['blocked: diagnose', 'string']);
  });
});

it('lets a person choose between two lists that each have a quorum', async () => {
  const files = evidence([five, three, three, five, five].map((list) => [stopped, list] as const));
  const { plan } = await diagnoseFiles(files);
  const plans = (plan?.choices ?? []).map(({ id }) => diagnoseFiles(files, { confirm: [id] }).then(outline));
  expect(await Promise.all(plans)).toEqual([
    'repair: stop2 stop3 start1 start4 start5 writeServerList2 start2 writeServerList3 start3 verify',
    'repair: stop1 start2 start3 writeServerList1 start1 verify',
  ]);
});

describe('after `reconfig` has replaced server 1 with server 4', () => {
  const next = serverLines(2, 3, 4);
  const replaced = (server2: readonly [Server, Lines], version: number) =>
    evidence([[retired, three], server2, [stopped, next], [stopped, next]], [first, version, second, second]);

  it('starts the members of the highest version', async () => {
    expect(outline(await diagnoseFiles(replaced([stopped, next], second)))).toBe(
      'repair: start2 start3 start4 verify',
    );
  });

  it('starts a member that has missed it last, and leaves its list to ZooKeeper', async () => {
    expect(outline(await diagnoseFiles(replaced([stopped, three], first)))).toBe(
      'repair: start3 start4 start2 verify',
    );
  });

  it('does not take the list of a quorum that has missed it', async () => {
    const stale = (mode: 'leader' | 'follower') =>
      [{ files: { ...late, ...epochs('3', '3') }, mode }, three] as const;
    const files = evidence(
      [stale('follower'), stale('leader'), [stopped, next], [stopped, next]],
      [first, first, second, second],
    );
    const { plan } = await diagnoseFiles(files);
    expect([plan?.kind, plan?.summary.join(' ')]).toEqual([
      'blocked',
      expect.stringContaining('outdated server list'),
    ]);
  });

  it('asks if a template has since restored the first list on every server', async () => {
    const list = Buffer.from(`${four.join('\n')}\nversion=${(second + 2).toString(16)}`);
    const body: Parameters<typeof txn>[2] = (writer) => {
      writer.writeBuffer(Buffer.from('/zookeeper/config'));
      writer.writeBuffer(list);
      writer.writeInt32(-1);
    };
    const files = {
      ...late,
      ...log(
        txn(second + 1, opcodes.create, created('/zookeeper/config', { childrenCreated: 2 }), {
          timeMs: second + 1,
        }),
        txn(second + 2, opcodes.reconfig, body, { timeMs: second + 2 }),
      ),
    };
    const template = ['reconfigEnabled=true', ...three];
    const { plan } = await diagnoseFiles(evidence([1, 2, 3, 4].map(() => [{ files }, template] as const)));
    expect(String(plan?.summary[0])).toMatch(/servers 1, 2, 3, 4, or servers 1, 2, 3\./);
  });
});

describe('after server 1 was rebuilt on the host zk-4', () => {
  const moved = ['server.1=zk-4:2888:3888', ...serverLines(2, 3)];
  const rebuilt = (...servers: readonly (readonly [Server, Lines])[]) => ({
    ...evidence([[retired, three], ...servers]),
    ...(servers.length > 2 && { 'zk-4/data/myid': '1\n' }),
  });

  it('starts the new host and not the old one', async () => {
    const { plan } = await diagnoseFiles(rebuilt([stopped, moved], [stopped, moved], [stopped, moved]));
    expect(
      plan?.steps
        .flatMap(({ action, place }) => (action === 'start' ? (/zk-\d/.exec(String(place)) ?? []) : []))
        .sort(),
    ).toEqual(['zk-2', 'zk-3', 'zk-4']);
  });

  it('asks for the new host if only the old one is named', async () => {
    const { plan } = await diagnoseFiles(rebuilt([stopped, moved], [stopped, moved]));
    expect(plan?.summary.join(' ')).toMatch(/needs the data files .* zk-4.*omits zk-1/);
  });

  it('asks to correct a server that still has the old address', async () => {
    const { plan } = await diagnoseFiles(rebuilt([retired, three], [follower, moved], [leader, moved]));
    expect(String(plan?.summary[0])).toMatch(/zk-2.* from `server\.1=zk-1.* to `server\.1=zk-4/);
  });
});

it('takes no private address for a move, and needs no edit for a missing observer', async () => {
  const behindNat = (own: number) =>
    [1, 2, 3].map((id) => `server.${id}=${id === own ? 'zk' : 'public'}-${id}:2888:3888`);
  const observer = 'server.4=zk-4:2888:3888:observer';
  const files = evidence([
    [retired, behindNat(1)],
    [follower, [...behindNat(2), observer]],
    [leader, [...behindNat(3), observer]],
    [follower, [...behindNat(4), observer]],
  ]);
  expect(outline(await diagnoseFiles(files))).toBe('repair: start1 verify');
});
