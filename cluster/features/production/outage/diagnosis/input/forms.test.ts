// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { forms } from '../testing/forms.ts';
import {
  activeCauses,
  clientLogs,
  diagnoseFiles,
  expectations,
  outageFiles,
  outageLogs,
} from '../testing/outages.ts';

type Logs = readonly (readonly [path: string, text: string])[];

async function expectSameCauseInEveryForm(logs: Logs): Promise<void> {
  const causeIn = async (form: (log: string, name: string) => string) => {
    const files = logs.map(([path, text]) => [path, form(text, path.split('/')[0] ?? '')]);
    return activeCauses(await diagnoseFiles(Object.fromEntries(files)))[0];
  };
  const plain = await causeIn((log) => log);
  for (const [name, form] of Object.entries(forms)) expect.soft(await causeIn(form), name).toBe(plain);
}

const emptyLog = 'emptyTransactionLog-standalone-3.8.0-debian';
const brokenLog = async () => Object.values(await outageLogs(emptyLog)).join('');
const inForm = (name: string, log: string, server = 'zk-1') => forms[name]?.(log, server) ?? '';

describe('every form gives the cause of the plain log', () => {
  for (const name of Object.keys(expectations).map((file) => file.replace('.tar.gz', '')))
    it(name, { tags: name === emptyLog ? [] : ['exhaustive'], timeout: 60_000 }, async () => {
      await expectSameCauseInEveryForm(
        Object.entries(await outageFiles(name)).filter(([path]) => path.endsWith('.log')),
      );
    });

  it('of each client and start script', { tags: ['exhaustive'], timeout: 60_000 }, async () => {
    for (const log of (await clientLogs()).values()) await expectSameCauseInEveryForm([['app/out.log', log]]);
  });
});

it.each(['stern', 'journalctl in German', 'journalctl in Chinese', 'grep -r', 'docker service logs -t'])(
  'separates the servers in one file from %s',
  async (form) => {
    const logs = await outageLogs('emptyTransactionLog-3.4.14');
    const interleaved = Object.entries(logs)
      .flatMap(([server, log]) => [...inForm(form, log, server).split('\n').entries()])
      .sort(([a], [b]) => a - b)
      .map(([, line]) => line);
    const diagnosis = await diagnoseFiles({ all: interleaved.join('\n') });
    expect(activeCauses(diagnosis)).toEqual(activeCauses(await diagnoseFiles(logs)));
    expect(diagnosis.servers).toHaveLength(3);
  },
);

it.each(['grep -n', 'journalctl -r', 'CSV with a row for each line', 'stern as JSON'])(
  'quotes the right line from the middle of a large file from %s',
  { tags: ['exhaustive'], timeout: 60_000 },
  async (form) => {
    const log = await brokenLog();
    const routine = (year: number) =>
      Array.from(
        { length: 15_000 },
        (_, ms) =>
          `${new Date(Date.UTC(year) + ms).toISOString().slice(0, -1)} INFO ${'routine '.repeat(10)}\n`,
      ).join('');
    const text = inForm(form, routine(2001) + log + routine(2999));
    const frame = (await diagnoseFiles({ text })).causes[0]?.evidence.find((line) =>
      line.text.includes('FileHeader'),
    );
    expect(text.split('\n')[(frame?.line ?? 0) - 1]).toContain('FileHeader.deserialize');
  },
);

it.each<[string, (log: string) => string]>([
  ['the ends of long lines are missing', (log) => log.replace(/^(.{99}).+/gm, '$1>')],
  ['stack frames have a prefix', (log) => log.replace(/^\tat/gm, '&nbsp;at')],
])('says that %s', async (problem, change) => {
  const { unrecognized } = await diagnoseFiles({ log: change(await brokenLog()) });
  expect(unrecognized.map(({ reason }) => String(reason))).toEqual([expect.stringContaining(problem)]);
});
