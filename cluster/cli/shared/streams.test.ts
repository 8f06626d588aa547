import { execFileSync } from 'node:child_process';
import { lstatSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import { checkOutputFile } from '#features/shared/tree-files/output-file.ts';
import { withOutput } from './streams.ts';

const write = (name: string) =>
  withOutput(name, { replace: true }, async ({ file, replace, finish }) => {
    expect(await checkOutputFile({ file, replace }, [])).toMatchObject({ ok: true });
    writeFileSync(file, 'new');
    expect(await finish({ human: '', json: {} })).toMatchObject({ ok: true });
  });

it('refuses an existing file without --replace', async () => {
  let checked: unknown;
  await withOutput(join(writeEvidence({ file: 'old' }), 'file'), {}, async (output) => {
    checked = await checkOutputFile(output, []);
  });
  expect(checked).toMatchObject({ error: { facts: { reason: 'fileExists' } } });
});

describe('an output', { tags: ['posix'] }, () => {
  it('reaches the reader of a pipe, which a job refuses to replace', async () => {
    const pipe = join(writeEvidence({ file: '' }), 'pipe');
    execFileSync('mkfifo', [pipe]);
    expect((await Promise.all([readFile(pipe, 'utf8'), write(pipe)]))[0]).toBe('new');
    expect(await checkOutputFile({ file: pipe, replace: true }, [])).toMatchObject({ ok: false });
  });

  it('is written through a link', async () => {
    const folder = writeEvidence({ file: 'old' });
    symlinkSync('file', join(folder, 'link'));
    await write(join(folder, 'link'));
    expect(lstatSync(join(folder, 'link')).isSymbolicLink()).toBe(true);
    expect(readFileSync(join(folder, 'file'), 'utf8')).toBe('new');
  });
});
