import { expect, it, onTestFinished } from 'vitest';
import { sampleMember } from '../repair-plan/testing/sample-situation.ts';
import { testCommit } from './commit-test.ts';
import { statusServer } from './testing/status-server.ts';

const status = (zxid: number, outstanding: number) =>
  `Outstanding: ${outstanding}\nZxid: 0x${zxid}\nMode: leader\n`;

it.each([
  ['stalled', 'requests wait and nothing is applied', status(1, 1)],
  ['untested', 'the server has not accepted the request', status(1, 0)],
  ['untested', 'only other clients have a session', status(2, 0)],
  ['untested', 'the server is only slow', status(2, 5)],
  ['untested', 'the server no longer answers', ''],
])('is %s if %s', async (kind, _name, after) => {
  const responses = [status(1, 0), after];
  const host = await statusServer(() => responses.shift() ?? '');
  onTestFinished(host.close);
  expect((await testCommit({ host, site: sampleMember(1).site, connection: undefined }, 50)).kind).toBe(kind);
});
