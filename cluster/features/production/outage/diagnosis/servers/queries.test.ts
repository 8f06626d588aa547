import { expect, it } from 'vitest';
import { participantOf, type ServerEvidence } from '../testing/serving-ensemble.ts';
import type { Participant } from './ensemble.ts';
import { needsSnapshot, versionOf } from './queries.ts';

const withoutSnapshot = { data: { predatesSnapshots: true } };

/** A stopped server shows its release only in its files and its log. */
function stopped(evidence: ServerEvidence, rest: object = {}): Participant {
  const server = participantOf(1, evidence);
  return {
    ...server,
    documents: server.documents.filter(({ kind }) => kind !== 'status'),
    streams: [],
    ...rest,
  };
}

it.each<[string, Participant, boolean]>([
  ['3.4', participantOf(1, { version: '3.4.14' }), false],
  ['a later release', participantOf(1, { version: '3.5.9', ...withoutSnapshot }), true],
  ['a server that trusts its logs', participantOf(1, { config: ['snapshot.trust.empty=TRUE'] }), false],
  ['an unknown release with a snapshot', stopped({ data: { predatesSnapshots: false } }), true],
  ['an unknown release that never wrote one', stopped(withoutSnapshot), false],
  ['the same files without a collection', stopped(withoutSnapshot, { manifest: undefined }), true],
])('decides whether %s needs a snapshot', (_, server, expected) => {
  expect(needsSnapshot(server)).toBe(expected);
});

it('takes the release from the log only if the last start has logged it', () => {
  const logged = { entry: { run: 1 }, values: { version: '3.4.14' } };
  const versionAfter = (run: number) =>
    versionOf(stopped({}, { observations: [logged, { entry: { run }, values: {} }] }));
  expect([versionAfter(1), versionAfter(2)]).toEqual(['3.4.14', undefined]);
});
