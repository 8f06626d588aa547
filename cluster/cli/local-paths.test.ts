import { expect, it } from 'vitest';
import { createProgram } from './program.ts';

it.each([
  [
    'backup take ssh://zk --folder s3://key:secret@bucket/zk',
    '--folder must be a local path, not a URL (s3://)',
  ],
  ['backup take --to https://host/a.gz', '--to must be a local path'],
  ['export / hdfs://host/a.jsonl', '<file> must be a local path'],
  ['recover --from zk1 --out gs://bucket', '--out must be a local path'],
  ['recover --from zk1 --export -', '--export cannot be -'],
  ['check history --html -', '--html cannot be -'],
])('refuses `muster %s`', async (line, message) => {
  const words = line.split(' ');
  const program = await createProgram(async () => undefined, words[0]);
  await expect(program.parseAsync(words, { from: 'user' })).rejects.toThrow(message);
});
