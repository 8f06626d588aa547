/** A web page or a mail program changes the spaces and the line breaks of a text, but not its diagnosis. */
// @module-tag sampled
import { expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { excerpts, failure, serverLine } from '../testing/excerpts.ts';
import { wrappedAt, wrappedBetweenWords } from '../testing/forms.ts';
import {
  activeCauses,
  clientLogs,
  diagnoseFiles,
  expectations,
  loginLogs,
  outageLogs,
  refusalLogs,
} from '../testing/outages.ts';
import { unrecordedRefusals } from '../testing/refusals.ts';

type Logs = Readonly<Record<string, string>>;

async function answerFor(logs: Logs, change = (text: string) => text) {
  const changed = Object.entries(logs).map(([name, text]) => [name, change(text)]);
  const { causes, fix } = await diagnoseFiles(Object.fromEntries(changed));
  return {
    cause: causes.find(({ state }) => state === 'active')?.cause,
    fix: typeof fix === 'string' ? fix : fix?.key,
  };
}

const withNoBreakSpaces = (text: string) =>
  text.replaceAll(' ', '\u00a0').replaceAll('\t', '\u00a0'.repeat(4));

const texts = [
  ...excerpts.map(([name, , text]) => [name, text] as const),
  ...unrecordedRefusals,
  ...(await clientLogs()),
  ...(await loginLogs()),
  ...(await refusalLogs()),
];
const fixtures: readonly (readonly [name: string, read: () => Promise<Logs>])[] = [
  ...texts.map(([name, text]) => [name, async () => ({ 'zookeeper.out': text })] as const),
  ...Object.keys(expectations).map((file) => [file, () => outageLogs(file.replace('.tar.gz', ''))] as const),
];
const step = Math.ceil(fixtures.length / sampleSize({ quick: 8, full: 60 }));

for (const [index, [name, read]] of fixtures.entries())
  it(`keeps the cause and the fix of ${name}`, {
    tags: index % step === 0 ? [] : ['exhaustive'],
    timeout: 60_000,
  }, async () => {
    const logs = await read();
    const answer = await answerFor(logs);
    const width = 72 + ((index * 7) % 61);
    const changes = {
      'no-break spaces': withNoBreakSpaces,
      [`${width} columns`]: (text: string) => wrappedAt(width)(text, ''),
      [`no-break spaces, wrapped between words at ${width} columns`]: (text: string) =>
        withNoBreakSpaces(wrappedBetweenWords(width)(text, '')),
    };
    for (const [form, change] of Object.entries(changes))
      expect.soft(await answerFor(logs, change), form).toEqual(answer);
  });

it.each([
  ['requestTooLarge', serverLine('Closing session 0x1: Len error 2000000')],
  ['missingMyid', failure('java.lang.IllegalArgumentException: /d/myid file is missing', 'a.B.c')],
  [
    'certificateName',
    'javax.net.ssl.SSLPeerUnverifiedException: Certificate for <10.0.0.5> lacks the subject alternative names\n\tat java.B.c(B.java:1)',
  ],
])('selects the fix %s wherever its message is broken once', async (fix, log) => {
  const line = log.split('\n').findLast((text) => !/^\t|^$/.test(text)) ?? '';
  for (const { index } of line.matchAll(/ (?=[^:\]]*$)/g)) {
    const broken = log.replace(line, `${line.slice(0, index)}\n${line.slice(index + 1)}`);
    expect.soft((await answerFor({ broken })).fix, broken).toBe(`fix.${fix}`);
  }
});

it('reads a trace whose first line was copied without the collector’s prefix', async () => {
  const paste = [
    'org.apache.zookeeper.server.persistence.FileTxnSnapLog$DatadirException: Unable to create data directory /d/version-2',
    'keeper-1  | \tat org.apache.zookeeper.server.ZooKeeperServerMain.main(ZooKeeperServerMain.java:1)',
    'keeper-1  | Unable to access datadir, exiting abnormally',
  ].join('\n');
  const { causes, fix } = await diagnoseFiles({ paste });
  expect(causes.map(({ cause }) => cause)).toEqual(['permissionDenied']);
  expect(String(fix)).toContain('`/d/version-2`');
});

it('does not join the lines of a Python traceback', async () => {
  const paste =
    'Traceback (most recent call last):\n  File "/app/main.py", line 7, in run\nkazoo.exceptions.KazooException: failed';
  const { notes } = await diagnoseFiles({ paste });
  expect(notes.flatMap(({ evidence }) => evidence.map(({ line }) => line))).toEqual([2, 3]);
});

it('does not join the output of another command to a log', async () => {
  const log = serverLine('Notification time out: 400', 0, 'INFO');
  const { causes, inputs } = await diagnoseFiles({
    paste: `${log}dataDir=/d\ntickTime=2s\n${log}Mode: leader`,
  });
  expect([causes, inputs[0]?.kinds]).toEqual([[], ['serverLog', 'configuration', 'fourLetterWord']]);
});

it.each(['zoo.cfg', 'paste'])(
  'reports a no-break space after a number in %s, which Java rejects',
  async (name) => {
    const diagnosis = await diagnoseFiles({ [name]: 'dataDir=/d\nclientPort=2181\u00a0\n' });
    expect(activeCauses(diagnosis)).toEqual(['invalidConfiguration on null']);
  },
);

it('replaces no-break spaces in the middle of a large file', async () => {
  const routine = serverLine('routine '.repeat(100), 0, 'INFO').repeat(2_000);
  const log = routine + withNoBreakSpaces(serverLine('Len error 2000000')) + routine;
  expect(activeCauses(await diagnoseFiles({ log }))).toEqual(['requestTooLarge on 1']);
});
