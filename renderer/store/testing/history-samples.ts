/** Responses of the commands that read the past of the tree. */
import type { ChangesPage, HistoryOverview, TreeChange } from '#api/tree/tree-history.ts';
import { noon } from './samples.ts';

const last = '99999999999';

export const sampleOverview: HistoryOverview = {
  first: { zxid: '0', atMs: noon - 60_000 },
  last: { zxid: last, atMs: noon },
  isReading: false,
  isComplete: true,
  fromMs: noon - 60_000,
  toMs: noon,
  density: [],
  marks: [],
};

export const sampleChange = (change: Partial<TreeChange>): TreeChange => ({
  zxid: '8589934690',
  part: 0,
  kind: 'data',
  path: '/config',
  atMs: noon - 9_000,
  index: 90,
  operation: 'setData',
  session: '7',
  origin: 1,
  isEphemeral: false,
  version: 1,
  before: null,
  after: null,
  ...change,
});

export const sampleChanges = (...changes: TreeChange[]): ChangesPage => ({
  changes,
  marks: [],
  upTo: last,
  next: null,
});
