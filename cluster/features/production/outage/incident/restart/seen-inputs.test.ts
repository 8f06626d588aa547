import { join } from 'node:path';
import { expect, it } from 'vitest';
import { clusterIdOf } from '../../backups/backup-folders.ts';
import { writeEvidence } from '../../diagnosis/testing/outages.ts';
import { valuesOf } from '../../hosts/collection-files.ts';
import { SeenInputs } from './seen-inputs.ts';

const sources = ['ssh://zk-1.test'];

/** Returns the facts of a collection after a check in this home has added what it knows. */
function check(home: string, ...facts: readonly string[]) {
  const lines = ['nextStart=launched', 'machine=m', 'pid=7', 'startedAt=100', ...facts, ''];
  const folder = writeEvidence({ 'zk-1/result.txt': lines.join('\n') });
  new SeenInputs(home, sources).update(folder, ['zk-1']);
  return Object.fromEntries(valuesOf(join(folder, 'zk-1')));
}

it('keeps the time of the first pending edit for as long as the process runs', () => {
  const home = writeEvidence({});
  expect(
    [
      ['newestInputAt=150', 'editedFiles='],
      ['newestInputAt=200', 'clientTrustChanged=yes'],
      ['newestInputAt=300', 'clientTrustChanged=yes'],
      ['newestInputAt=500', 'clientTrustChanged=yes', 'startedAt=400'],
    ].map((facts) => check(home, ...facts)['firstInputAt']),
  ).toEqual([undefined, '200', '200', '500']);
});

it('keeps the quorum certificates that the process has read after their file has changed', () => {
  const home = writeEvidence({});
  check(home, 'quorumCertificates=OLD');
  const renewed = ['quorumCertificates=NEW', 'quorumChanged=yes'];
  expect(
    [renewed, renewed, [...renewed, 'pid=8']].map(
      (facts) => check(home, ...facts)['recordedQuorumCertificates'],
    ),
  ).toEqual(['OLD', 'OLD', undefined]);
});

it('uses a record of version 0.10.0', () => {
  const record = { process: 'm 7 100', fingerprints: [], settings: ['initLimit=10'], questions: [] };
  const home = writeEvidence({
    [`checks/${clusterIdOf(sources)}.inputs.json`]: JSON.stringify({ 'zk-1': record }),
  });
  expect(check(home, 'editedConfig=yes')['recordedSettings']).toBe('initLimit=10');
});
