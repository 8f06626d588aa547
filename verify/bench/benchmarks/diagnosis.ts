/** The duration of `muster diagnose` on a 1 GB log, relative to reading its lines, and its growth with 10,000 files. */

import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { archiveTexts } from '#features/production/outage/diagnosis/testing/archive-texts.ts';
import type { Benchmark } from '../benchmark.ts';
import { subjects } from '../metrics.ts';
import { runNode } from './run-node.ts';

const logBytes = 1e9;
/** The folder counts towards the limit of 10,000 files. */
const fileCount = 9_999;
/** Relative to the bundle in `dist/node`. */
const fixtures = '../../cluster/features/production/outage/diagnosis/testing/fixtures';
const countLines = `
let count = 0;
require('node:readline')
  .createInterface({ input: require('node:fs').createReadStream(process.argv[1]), crlfDelay: Infinity })
  .on('line', () => { count += 1; })
  .on('close', () => console.log(count));`;

export const diagnosisBenchmark: Benchmark = {
  name: 'diagnosis',
  text: subjects.diagnosis,
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? 3 : 0),
  async run({ scope, scale }) {
    const folder = mkdtempSync(join(tmpdir(), 'muster-diagnosis-'));
    scope.add(() => rmSync(folder, { recursive: true, force: true }));
    const log = join(folder, 'zookeeper.log');
    const sample = await sampleLogs();
    for (let size = 0; size < logBytes * scale; size += sample.length) appendFileSync(log, sample);
    const lines = runNode(['-e', countLines, log]);
    const doctor = diagnose(log);
    const few = diagnose(writeRotatedLogs(join(folder, 'few'), (fileCount * scale) / 10));
    const many = diagnose(writeRotatedLogs(join(folder, 'many'), fileCount * scale));
    const subject = subjects.diagnosis;
    return {
      readings: [
        { subject, metric: 'duration', value: doctor.durationMs },
        { subject, metric: 'relativeToLines', value: doctor.durationMs / lines.durationMs },
        { subject, metric: 'memory', value: doctor.peakMegabytes },
        { subject: subjects.diagnosisOfFiles, metric: 'duration', value: many.durationMs },
        {
          subject: subjects.diagnosisOfFiles,
          metric: 'relativeToTenth',
          value: many.durationMs / few.durationMs,
        },
      ],
    };
  },
};

function diagnose(path: string) {
  const result = runNode([join(import.meta.dirname, 'muster.js'), 'diagnose', '--json', path]);
  if (!(JSON.parse(result.stdout).causes?.length > 0))
    throw new Error(`no cause was found: ${result.stdout}`);
  return result;
}

/** Each log has a start and ten errors. */
function writeRotatedLogs(folder: string, count: number): string {
  mkdirSync(folder);
  for (let index = 0; index < count; index += 1) {
    const header = `${new Date(Date.UTC(2025, 2, 4, 0, -index)).toISOString().slice(0, -1)} [myid:1] -`;
    const start = `${header} INFO  [main:QuorumPeerConfig@177] - Reading configuration from: /conf/zoo.cfg\n`;
    const error = `${header} WARN  [NIOServerCxnFactory] - Too many connections from /10.0.0.9 - max is 60\n`;
    appendFileSync(join(folder, `zookeeper.log.${index}`), start + error.repeat(10));
  }
  return folder;
}

/** The logs of all fixtures. They consist of starts, elections and errors, so few lines can be skipped. */
async function sampleLogs(): Promise<Buffer> {
  const folder = join(import.meta.dirname, fixtures);
  const logs: string[] = [];
  for (const name of readdirSync(folder).filter((file) => file.endsWith('.tar.gz')))
    for (const [file, text] of await archiveTexts(join(folder, name)))
      if (file.endsWith('zookeeper.log')) logs.push(text);
  return Buffer.from(logs.join(''));
}
