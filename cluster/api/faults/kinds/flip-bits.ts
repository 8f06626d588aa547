/**
 * The fault `flipBits`: flips bits in a file while the member is stopped. `currentEpoch` lowers that file below the
 * epoch of the last zxid, and `acceptedEpoch` lowers that file below `currentEpoch`. `recordLength` makes the length
 * of one record in a transaction log negative.
 */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { stateAfter } from '../definition/settings.ts';

const texts = defineTexts('flipBits', {
  title: 'Bit flips',
  what: 'bits are silently flipped in a data file',
  undo: 'restores the files unless the member has run since, and starts it if it is down',
  part: 'File',
  log: 'the log',
  newestSnapshot: 'the newest snapshot',
  hardState: 'the term and vote',
  anywhere: 'any file',
  currentEpoch: 'the currentEpoch file',
  acceptedEpoch: 'the acceptedEpoch file',
  recordLength: 'a record length in the log',
  bytes: 'Bytes to corrupt',
  hardStateOnPaxos: 'the promised ballot',
  accountWrongEpoch: 'an epoch file of {who} was corrupted',
  accountCorrupted: 'bits were flipped in a file of {who}',
  previewRecordLength:
    'Corrupts the length of a record in the log of {members}, so that ZooKeeper cannot read the later records.',
  previewLowerEpoch: 'Lowers the epoch in the {file} file of {members}, so that it cannot start.',
  preview: {
    one: 'Corrupts {count} byte of {place} on {members}.',
    other: 'Corrupts {count} bytes of {place} on {members}.',
  },
  raftHasNoEpochFiles: 'Embedded members have no epoch files; use hardState.',
  raftHasOwnLogFormat: 'Embedded members have another log format; use log.',
  hasEpochFiles: 'ZooKeeper stores epochs instead of a term and vote; use currentEpoch or acceptedEpoch.',
});

export const flipBits = defineKind({
  schema: z.strictObject({
    kind: z.literal('flipBits'),
    part: z
      .enum([
        'log',
        'newestSnapshot',
        'hardState',
        'anywhere',
        'currentEpoch',
        'acceptedEpoch',
        'recordLength',
      ])
      .default('log')
      .describe('The file to corrupt.'),
    bytes: z.number().int().min(1).max(1_000).default(1).describe('Number of bytes in which to flip a bit.'),
    stateAfter,
  }),
  texts,
  layer: 'disk',
  lifetime: 'one-time',
  component: null,
  anchor: 'Jepsen, bitflip',
  labelsOn: { paxos: { hardState: texts.hardStateOnPaxos } },
  unavailableSettings: {
    embedded: [
      { name: 'part', choices: ['currentEpoch', 'acceptedEpoch'], reason: texts.raftHasNoEpochFiles },
      { name: 'part', choices: ['recordLength'], reason: texts.raftHasOwnLogFormat },
    ],
    zookeeper: [{ name: 'part', choices: ['hardState'], reason: texts.hasEpochFiles }],
  },
  hasAction: true,
  account: ({ part }, { who }) =>
    (part.endsWith('Epoch') ? texts.accountWrongEpoch : texts.accountCorrupted)({ who }),
  preview({ part, bytes }, { members, number, label }) {
    if (part === 'recordLength') return texts.previewRecordLength({ members });
    return part.endsWith('Epoch')
      ? texts.previewLowerEpoch({ members, file: part })
      : texts.preview({ members, count: number(bytes), place: label(part) });
  },
});
