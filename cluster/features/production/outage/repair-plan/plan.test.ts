// @module-tag slow-file
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import type { PlanStep } from '#api/outage/repair-plan.ts';
import type { DiagnosisOptions } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { filesNamed } from '#features/shared/copies/testing/damage-copies.ts';
import { type Files as DataFiles, storedRecording } from '#features/shared/copies/testing/recording.ts';
import { collected, epochs, outline, type Server, serving } from '../diagnosis/testing/collected.ts';
import {
  activeCauses,
  diagnoseAt,
  diagnoseFiles,
  expectations,
  type Files,
  fixturePath,
  outageFiles,
  outageLogs,
  writeEvidence,
} from '../diagnosis/testing/outages.ts';

const { stages } = storedRecording('3.9.3');
const [complete = {}, stale = {}] = [stages.final[0], stages.early[0]];
const damaged = Object.fromEntries(
  Object.entries(complete).filter(([name]) => !name.startsWith('snapshot.')),
);

const commandOf = ({ plan }: OutageDiagnosis, action: PlanStep['action']) =>
  plan?.steps.find((step) => step.action === action)?.command;

describe('the smallest safe repair', () => {
  it.each<[string, readonly (Server | null)[], string, DiagnosisOptions?]>([
    ['two blank volumes', [{}, {}, { files: complete }], 'confirmed repair: start3 start1 start2 verify'],
    [
      'a stale server with a higher epoch',
      [{ files: { ...stale, ...epochs('5', '5') } }, { files: complete }, {}],
      'repair: stop1 start2 start3 clear1 start1 verify',
    ],
    [
      'damage beside a quorum',
      [...serving(complete), { files: damaged }],
      'repair: stop3 clear3 start3 verify',
    ],
    [
      'damage beside a stale quorum',
      [...serving(stages.staleMajority[0]), { files: damaged }],
      'confirmed evidence: stop3 stop2 stop1 diagnose',
    ],
    [
      'an empty quorum',
      [...serving({}), { files: complete }],
      'confirmed evidence: stop3 stop2 stop1 diagnose',
    ],
    [
      'proposals that were never committed',
      [
        { files: complete, mode: 'leader' },
        { files: stages.final[1], mode: 'follower' },
        { files: stages.crashed[2] },
      ],
      'repair: start3 verify',
    ],
    [
      'no intact copy',
      [{ files: stale }, {}, { files: damaged }],
      'repair: stop1 stop2 stop3 recover install1 install2 install3 start1 start2 start3 verify',
    ],
    ['an unreachable host', [{ files: stale }, { files: stale }, null], 'blocked: diagnose'],
    [
      'a host that is given up',
      [{ files: stale }, { files: stale }, null],
      'repair: start1 start2 verify',
      { without: [3] },
    ],
    ['no data at all', [{}, {}, {}], 'blocked: diagnose'],
    [
      'conflicting histories',
      [{ files: stages.staleMajority[0] }, {}, { files: complete }],
      'blocked: diagnose',
    ],
    [
      'a chosen history',
      [{ files: stages.staleMajority[0] }, {}, { files: complete }],
      'confirmed repair: stop1 stop2 stop3 recover install1 install2 install3 start1 start2 start3 import verify',
      { survivor: '3' },
    ],
  ])('for %s', async (_, servers, expected, options) => {
    const first = await diagnoseFiles(collected(servers), options);
    const id = first.plan?.confirm;
    expect(first.plan?.steps.map(({ command }) => command).join()).not.toContain('--confirm');
    const confirmed = id && (await diagnoseFiles(collected(servers), { ...options, confirm: [id] }));
    expect(confirmed ? `confirmed ${outline(confirmed)}` : outline(first)).toBe(expected);
  });

  it('checks the content of an older log before it clears a server, if that log is damaged', async () => {
    const [[name = '', intact = Buffer.alloc(0)] = []] = filesNamed(complete, 'log');
    const corrupt = Buffer.from(intact).fill('X', 100, 110);
    const clearing = async (log: Buffer) =>
      commandOf(
        await diagnoseFiles(collected([...serving(complete), { files: { ...damaged, [name]: log } }])),
        'clear',
      );
    expect(await clearing(corrupt)).toContain(name);
    expect(await clearing(intact)).not.toContain(name);
  });

  it('raises currentEpoch only to that of the server’s own data, and keeps acceptedEpoch', async () => {
    const diagnosis = await diagnoseFiles(
      collected([{ files: { ...stale, ...epochs('', '3') } }, { files: complete }, {}]),
    );
    expect(diagnosis.plan).toMatchObject({ newest: [2], doNotStart: [1, 3] });
    expect(commandOf(diagnosis, 'writeEpochs')).toContain(
      'printf 3 > "$D"/version-2/acceptedEpoch && printf 1 > "$D"/version-2/currentEpoch',
    );
  });

  it.each<[boolean, readonly Server[]]>([
    [
      true,
      [
        { files: complete, mode: 'leader' },
        { files: stages.final[1], mode: 'follower' },
        { files: stages.final[2], mode: 'follower' },
      ],
    ],
    [false, [...serving(complete), { files: complete }]],
    [false, [...serving({}), { mode: 'follower' }]],
    [false, [...serving(stages.staleMajority[0]), { files: stages.staleMajority[1], mode: 'follower' }]],
  ])('verifies the data and not only the modes (%s)', async (isVerified, servers) => {
    const diagnosis = await diagnoseFiles(collected(servers), { verify: [writeEvidence(complete)] });
    expect([diagnosis.isVerified, diagnosis.plan === null]).toEqual([isVerified, isVerified]);
  });
});

describe('what was known before a repair', () => {
  const quorum = (files: DataFiles) => collected([...serving(files), { files, mode: 'follower' }]);
  const exported = (path: string) =>
    `{"format":"muster-tree","version":1,"path":"/","ensemble":"a","zxid":"4294967297"}\n{"path":"/"}\n{"path":"${path}"}\n{"end":true,"znodes":2}\n`;

  it.each<[string, Files, string]>([
    ['`/payment`', { 'tree.jsonl': exported('/payment') }, 'tree.jsonl'],
    [
      '0x900000005',
      { ...collected([{ files: complete }]), 'zk-1/srvr.txt': 'Zxid: 0x900000005\nMode: leader\n' },
      '',
    ],
    ['zk-2.tar.gz', collected([{ files: complete }, null]), ''],
  ])('is not verified without %s, until a person gives it up', async (name, earlier, file) => {
    const verify = [`${writeEvidence(earlier)}/${file}`];
    const first = await diagnoseFiles(quorum(complete), { verify });
    expect([first.isVerified, String(first.plan?.summary[0])]).toEqual([
      false,
      expect.stringContaining(name),
    ]);
    const second = await diagnoseFiles(quorum(complete), { verify, confirm: [first.plan?.confirm ?? ''] });
    expect([second.isVerified, String(second.summary)]).toEqual([true, expect.stringContaining(name)]);
  });

  it('lists unchanged files once', async () => {
    const earlier = writeEvidence(complete);
    const diagnosis = await diagnoseFiles(collected([...serving(complete), { files: damaged }]), {
      verify: [earlier],
    });
    expect(commandOf(diagnosis, 'verify')?.split(earlier)[1]).toMatch(/^'? zk-3$/);
  });

  it('includes every copy, and the plan, whose repetition is explained', async () => {
    const files = collected([...serving(complete), { files: damaged }]);
    const [, previous] =
      /--previous (\S+) --verify zk-1 zk-2 zk-3$/.exec(
        commandOf(await diagnoseFiles(files), 'verify') ?? '',
      ) ?? [];
    expect(String((await diagnoseFiles(files, { previous })).plan?.summary[0])).toMatch(
      /previous plan.*no snapshot on zk-3/,
    );
  });

  it.each([
    ['zxidBefore', '0x900000005'],
    ['deletedFiles', 'log.900000001'],
  ])('includes the memory of servers with %s=%s', async (name, value) => {
    const servers = [...serving(stale), { files: stale, mode: 'follower' }] as const;
    expect(outline(await diagnoseFiles(collected(servers, { [name]: value })))).toBe(
      'evidence: saveTree1 stop2 copy2 clear2 start2 stop3 copy3 clear3 start3 diagnose',
    );
  });
});

it.each(['3.4.14', '3.9.3'] as const)('raises no alarm on a healthy ensemble of %s', async (version) => {
  const servers = storedRecording(version).stages.final.map(
    (files, index): Server => ({ files, mode: index === 0 ? 'leader' : 'follower' }),
  );
  expect(await diagnoseFiles(collected(servers))).toMatchObject({ causes: [], plan: null, missing: [] });
});

describe('the safety rule on the stored evidence', { tags: ['slow'] }, () => {
  const changesData = /\b(?:mv|move_aside|rm|zkCleanup|zkTxnLogToolkit)\b|Epoch|> \S*myid/;
  const startsServer = /zkServer\.sh (?:re)?start|systemctl (?:re)?start|start_unit/;
  const repairs = readdirSync(fixturePath('with-data')).map((name) => `with-data/${name}`);

  it.each([
    ...Object.keys(expectations).filter((name) => expectations[name]?.state === 'active'),
    ...repairs,
  ])('%s', async (name) => {
    const { plan, causes, missing, inputs, servers } = await diagnoseAt(fixturePath(name), fixturePath(''));
    const hasData = inputs.some(({ kinds }) => kinds.includes('dataFile'));
    const isStandalone = servers.length === 1 && servers[0]?.member === null;
    for (const steps of [plan?.steps ?? [], missing, ...causes.map((cause) => cause.steps)])
      for (const [index, { action, command, member }] of steps.entries()) {
        const earlier = steps.slice(0, index).flatMap((step) => (step.member === member ? step.action : []));
        if (startsServer.test(command ?? '')) expect(hasData || isStandalone, command ?? '').toBe(true);
        // Only the function `step` of a script changes anything, and a copy renames a local file.
        if (action !== 'copy' && changesData.test(command?.replace(/\n {2}(?:checks\(\)|\}).*/s, '') ?? ''))
          expect([hasData, earlier.includes('stop')], command ?? '').toEqual([true, true]);
      }
    expect(plan?.summary.join() ?? '').not.toContain('does not show that the action');
    expect(plan === null).toBe(!causes.some(({ state }) => state === 'active'));
  });
});

describe('evidence that proves too little', () => {
  const name = 'corruptLog-checksum-3.6.4';

  it('does not take the responses of two other servers for a recovery', async () => {
    const { 'zk-2': log = '' } = await outageLogs(name);
    const survey = 'Zxid: 0x10000007d\nMode: follower\nZxid: 0x10000007d\nMode: leader\n';
    const diagnosis = await diagnoseFiles({ 'zookeeper.log': log, 'survey.txt': survey });
    expect([activeCauses(diagnosis), outline(diagnosis)]).toEqual([
      ['corruptLog on 2'],
      'evidence: diagnose',
    ]);
  });

  it('reports differing counts at one zxid without any data', async () => {
    const response = (mode: string, count: number) =>
      `Zxid: 0x10000007d\nMode: ${mode}\nNode count: ${count}\n`;
    const files = Object.entries(await outageFiles(name)).filter(([path]) => /myid|zoo.cfg/.test(path));
    const responses = { 'zk-1/srvr.txt': response('leader', 9), 'zk-2/srvr.txt': response('follower', 7) };
    expect(activeCauses(await diagnoseFiles({ ...Object.fromEntries(files), ...responses }))).toEqual([
      'incompleteTree on 2',
    ]);
  });

  it.each([
    ['3.4.14', 8, []],
    ['3.4.14', 7, ['incompleteTree on 2']],
    ['3.4.14', 10, ['incompleteTree on 1']],
    ['3.5.9', 8, ['incompleteTree on 2']],
  ])('allows only for /zookeeper/config if %s counts %i of 9 znodes', async (release, count, expected) => {
    const response = (version: string, mode: string, znodes: number) =>
      `Zookeeper version: ${version}-a\nZxid: 0x10000007d\nMode: ${mode}\nNode count: ${znodes}\n`;
    const files = Object.entries(await outageFiles(name)).filter(([path]) => /myid|zoo.cfg/.test(path));
    const responses = {
      'zk-1/srvr.txt': response('3.5.6', 'leader', 9),
      'zk-2/srvr.txt': response(release, 'follower', count),
    };
    expect(activeCauses(await diagnoseFiles({ ...Object.fromEntries(files), ...responses }))).toEqual(
      expected,
    );
  });

  it('does not advise a larger heap after the container was killed', async () => {
    const { plan } = await diagnoseFiles({
      'zookeeper-0': 'Last State: Terminated\n  Reason: OOMKilled\n',
    });
    expect(String(plan?.steps[0]?.text)).toContain('Raise the memory limit');
  });
});

describe('deployments', { tags: ['slow'] }, () => {
  const servers = [...serving(stale), { files: { ...stale, ...epochs('1', '9') } }];

  it.each<[string | null, Readonly<Record<string, string>>, string | null, DiagnosisOptions?]>([
    ['apache', {}, '/opt/zk/bin/zkServer.sh start /opt/zk/conf/zoo.cfg'],
    ['apache', { unit: 'zk' }, 'start_unit zk.service'],
    [
      'debian',
      {
        config: '/etc/zookeeper/conf_example/zoo.cfg',
        startScript: '/usr/share/zookeeper/bin/zkServer.sh',
        unit: 'zookeeper',
      },
      'start_unit zookeeper.service',
    ],
    [
      'kafka',
      { config: '/k/config/zookeeper.properties' },
      '/k/bin/zookeeper-server-start.sh -daemon /k/config/zookeeper.properties',
    ],
    ['official', { config: '/conf/zoo.cfg', container: 'docker' }, 'docker start zk-3'],
    [
      'bitnami',
      { config: '/opt/bitnami/zookeeper/conf/zoo.cfg', container: 'kubernetes', namespace: 'a' },
      'kubectl -n a set image pod/zk-3',
    ],
    ['confluent', { config: '/etc/kafka/zookeeper.properties' }, null],
    [
      'confluent',
      { config: '/etc/kafka/zookeeper.properties' },
      'docker start zk-3',
      { supervisor: 'docker' },
    ],
    ['strimzi', { config: '/tmp/zookeeper.properties' }, 'kubectl set image pod/zk-3 zookeeper='],
    ['windows', { config: String.raw`C:\zk\bin\..\conf\zoo.cfg` }, null],
    [null, { config: '/srv/zk.cfg' }, null],
  ])('%s with %j', async (deployment, manifest, start, options) => {
    const diagnosis = await diagnoseFiles(collected(servers, manifest), options);
    expect([diagnosis.plan?.deployment, commandOf(diagnosis, 'start')]).toEqual([
      deployment,
      start && expect.stringContaining(start),
    ]);
  });

  it.each(['--help', '/', 'data', '/a\u001b[2J'])('changes nothing in the folder %j', async (dataDir) => {
    expect(outline(await diagnoseFiles(collected(servers, { dataDir, dataLogDir: dataDir })))).toBe(
      'blocked: diagnose',
    );
  });
});

it('raises a lowered jute.maxbuffer before the start if all records are valid', async () => {
  const log = `2026-03-01 14:00:00,000 [myid:3] - ERROR [main:QuorumPeerMain@114] - Unexpected exception, exiting abnormally
java.lang.RuntimeException: Unable to run quorum server
Caused by: java.io.IOException: Unreasonable length = 200091
\tat org.apache.zookeeper.server.persistence.Util.readTxnBytes(Util.java:159)
`;
  const files = collected([...serving(complete), { files: complete }]);
  const diagnosis = await diagnoseFiles({ ...files, 'zk-3/logs/zookeeper.log': log });
  expect(activeCauses(diagnosis)).toEqual(['requestTooLarge on 3']);
  expect(diagnosis.plan?.steps.map(({ command }) => command).join('\n')).toMatch(
    /jute\.maxbuffer=2097152.*zkServer\.sh start/s,
  );
});
