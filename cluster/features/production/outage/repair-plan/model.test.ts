// @module-tag sampled
import { expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { flaws, runMembershipModel, runModel } from './testing/model-run.ts';

async function checkStates(
  count: number,
  first = Number(process.env['TEST_SEED']),
  run = runModel,
): Promise<void> {
  for (let seed = first; seed < first + count; seed += 1) {
    const { outcome, trace } = await run(seed);
    // Nothing can be repaired if the outage has emptied every disk.
    const expected = trace.at(-1) === 'noTransactions' ? 'blocked' : 'verified';
    if (outcome !== expected) expect.fail(`TEST_SEED=${seed}: ${outcome}\n${trace.join('\n')}`);
  }
}

it('repairs the model without losing a write', () => checkStates(sampleSize({ quick: 400, full: 1_500 })));

it('restores the last committed membership, and starts no retired server', () =>
  checkStates(sampleSize({ quick: 200, full: 1_000 }), undefined, runMembershipModel));

it('repairs 100,000 states of the model, and 10,000 after changes of the membership', {
  tags: ['exhaustive'],
  timeout: 1_800_000,
}, async () => {
  await checkStates(100_000);
  await checkStates(10_000, undefined, runMembershipModel);
});

it('asks for the list if a template has reached all but one of the remaining servers', () =>
  checkStates(1, 212, runMembershipModel));

it('does not stop and start the same quorum forever', () => checkStates(1, 72_064_887));

it('does not replace a damaged log that was restored after the collection', () =>
  checkStates(1, 163_998_263));

it('does not stop a server whose memory has gained writes since the collection', () =>
  checkStates(1, 164_075_423));

it('does not count on a server with discarded proposals to win an election', () =>
  checkStates(1, 384_969_678));

it.each(flaws)('finds harm with the flaw %s', { tags: ['slow'] }, async (flaw) => {
  const run = flaw.includes('List') ? runMembershipModel : runModel;
  let outcome = '';
  for (let seed = 0; seed < 20_000 && outcome !== 'lost'; seed += 1) ({ outcome } = await run(seed, flaw));
  expect(outcome).toBe('lost');
});
