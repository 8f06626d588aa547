import { expect, it } from 'vitest';
import { collected } from '../testing/collected.ts';
import { activeCauses, diagnoseFiles } from '../testing/outages.ts';

const line = (second: number, timeoutMs: number) =>
  `2026-05-04 08:00:${String(second).padStart(2, '0')},100 [myid:2] - INFO  [QuorumPeer[myid=2](plain=/0.0.0.0:2181)(secure=disabled):FastLeaderElection@919] - Notification time out: ${timeoutMs}`;
const log = [0, 1, 2, 3, 4, 5].map((index) => line(5 * index, 400 * 2 ** index));

async function hasDuplicateId(lines: readonly string[]): Promise<boolean> {
  const causes = activeCauses(await diagnoseFiles({ 'paste.txt': `${lines.join('\n')}\n` }));
  return causes.some((cause) => cause.startsWith('duplicateId'));
}

const prompts = ['[root@host1 docker]# docker compose logs', 'ops@docker:~$ ./logs.sh', '==> node-7 <=='];
const pastesOfOneServer = prompts.flatMap((prompt) =>
  ['zookeeper', 'zookeeper-1'].flatMap((service) => [
    ...[[0], [1, 4]].map((odd) => [
      prompt,
      ...log.map((text, index) => `${service}${odd.includes(index) ? '\t\t ' : '   '}| ${text}`),
    ]),
    [prompt, ...log.slice(0, 3), '$ kubectl logs zk-0', ...log.slice(3)],
    [prompt, ...log, prompt.replace(/\d/, '3'), ...log.map((text) => `${service} | ${text}`)],
  ]),
);

const twoMyids = (second: string) => ['==> host1/myid <==', '2', second, '2'];

it.each([
  ...pastesOfOneServer,
  ['[root@host1 ~]# tail zk.log', ...log.slice(0, 4), '[root@host2 ~]# tail zk.log', ...log.slice(2)],
  twoMyids('==> zookeeper-1/data/myid <=='),
])('finds no duplicate id in paste %# of one server', async (...lines) => {
  expect(await hasDuplicateId(lines)).toBe(false);
});

it.each([log.map((text, index) => `zoo${1 + (index % 2)}  | ${text}`), twoMyids('==> host2/myid <==')])(
  'finds a duplicate id in paste %# of two servers',
  async (...lines) => {
    expect(await hasDuplicateId(lines)).toBe(true);
  },
);

it('keeps the id of a stopped server whose text log its neighbour also writes', async () => {
  const servers = collected([{}, { mode: 'follower' }, { mode: 'leader' }], { machine: 'shared' });
  const diagnosis = await diagnoseFiles({ ...servers, 'zk-1/logs/zookeeper.out': `${log.join('\n')}\n` });
  expect(activeCauses(diagnosis).filter((cause) => cause.startsWith('duplicateId'))).toEqual([]);
});
