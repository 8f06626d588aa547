import { describe, expect, it } from 'vitest';
import {
  classifyFrame,
  classifyLoss,
  type FrameFinding,
  type Loss,
  matchingLossRules,
  matchingRules,
} from './recovery.ts';

const findings: FrameFinding[] = [];
for (const reading of ['none', 'whole', 'bad'] as const)
  for (const place of ['first', 'appended'] as const)
    for (const segment of ['last', 'earlier'] as const)
      for (const proof of ['wasDurable', 'none'] as const) findings.push({ reading, place, segment, proof });

const losses: Loss[] = [];
for (const log of ['whole', 'covered', 'cut'] as const)
  for (const hardStateCopy of ['whole', 'damaged'] as const)
    for (const acknowledgedEnd of ['known', 'unknown'] as const)
      losses.push({ log, hardStateCopy, acknowledgedEnd });

describe('the frame recovery rules', () => {
  it('match every finding exactly once', () => {
    for (const finding of findings) {
      expect({ finding, rows: matchingRules(finding).length }).toEqual({ finding, rows: 1 });
    }
  });

  it('truncate only a final appended frame that is not known to be durable', () => {
    const cut = findings.filter((finding) => classifyFrame(finding) === 'cutTail');
    expect(cut).toEqual([{ reading: 'bad', place: 'appended', segment: 'last', proof: 'none' }]);
  });

  it('never accept a bad frame', () => {
    for (const finding of findings) {
      if (finding.reading === 'bad') expect(['cutTail', 'lost']).toContain(classifyFrame(finding));
    }
  });
});

describe('the log loss rules', () => {
  it('match every loss exactly once', () => {
    for (const loss of losses) {
      expect({ loss, rows: matchingLossRules(loss).length }).toEqual({ loss, rows: 1 });
    }
  });

  it('reject a damaged log if the last vote may be lost', () => {
    for (const loss of losses) {
      if (loss.log !== 'whole' && loss.hardStateCopy === 'damaged') expect(classifyLoss(loss)).toBe('refuse');
    }
  });

  it('set an exact voting bound only if the last acknowledged entry is known', () => {
    const bounded = losses.filter((loss) => classifyLoss(loss) === 'repairToPoint');
    expect(bounded).toEqual([{ log: 'cut', hardStateCopy: 'whole', acknowledgedEnd: 'known' }]);
  });
});
