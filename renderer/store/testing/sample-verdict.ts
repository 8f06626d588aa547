/** The verdict of a workload that lost a write and read a stale value. */
import type { WorkloadVerdict } from '#api/workload/workload.ts';
import { noon } from './samples.ts';

export const sampleVerdict: WorkloadVerdict = {
  acknowledged: 900,
  unknown: 3,
  refused: 0,
  lostCount: 1,
  lostByCut: 0,
  lostSpanMs: 12,
  unjudged: 0,
  lost: [{ path: '/muster/a', serial: '17', zxid: '4294967297', acknowledgedAtMs: noon }],
  resurrected: 1,
  phantom: 0,
  foreignZnodes: 0,
  failed: 0,
  duplicate: 0,
  broken: [],
  read: 3,
  unread: [],
  linearizability: {
    verdict: 'illegal',
    summary: 'A read returned a stale value.',
    counterExample: '<svg/>',
  },
};
