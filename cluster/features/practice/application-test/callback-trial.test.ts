import { describe, expect, it } from 'vitest';
import { ok } from '#base/result.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import { runCallbackTrial } from './callback-trial.ts';
import { compare } from './rules/comparison.ts';
import { controlSummary } from './rules/coverage.ts';
import { expectationOf, noTrial } from './rules/expectation.ts';
import { periodOf } from './testing/scripted-record.ts';
import { SimulatedClient } from './testing/simulated-client.ts';
import { runTrial } from './watch-trial.ts';

interface Behaviour {
  /** The number of reads that follow an event, from the number of earlier events. */
  reads(events: number): number;
  readonly bits?: number;
  /** The client also reads the znode in a loop, with this period. */
  readonly pollMs?: number;
}

async function watching({ reads, bits = watchBits.change, pollMs }: Behaviour) {
  const read = { kind: bits === watchBits.change ? 'getData-watch' : 'getData', path: '/a' } as const;
  let [events, due] = [0, 0];
  const client = new SimulatedClient((it) => {
    if (pollMs !== undefined && it.ageMs % pollMs === 0) due += 1;
    for (; due > 0; due -= 1) it.send(read);
  });
  client.watched.set('/a', bits);
  const { observation } = client;
  await observation.wait(10_000);
  const writer = {
    getData: async () => ok({ data: new Uint8Array(), stat: { version: 0 } }),
    setData: async () => {
      due += reads(events++);
      return ok(null);
    },
  };
  return { observation, client: writer as never, record: observation.record.copy() };
}

async function judge(inControl: Behaviour, inRound: Behaviour) {
  const control = await watching(inControl);
  const end = { atMs: control.observation.clock.nowMs(), isFinished: false };
  const first = expectationOf(control.record, { ...end, ...noTrial });
  const trial = await runTrial({ ...control, expectation: first, output: { writtenAtMs: 0 } });
  const expectation = expectationOf(control.record, { ...end, ...trial });
  const round = await watching(inRound);
  const { findings, evidence } = await runCallbackTrial({ ...round, expectation }, round.record);
  return {
    texts: [...findings.map(({ kind, text }) => `${kind}: ${text}`), ...evidence.map(String)],
    summary: String(controlSummary(expectation, [])),
    compared: compare(expectation, round.record, periodOf(expectation, round.record)).findings,
  };
}

describe('the trial of the callbacks', () => {
  it.each(['change', 'persistent'] as const)('finds a second callback for a %s watch', async (kind) => {
    const bits = watchBits[kind];
    const { texts, compared } = await judge({ reads: () => 1, bits }, { reads: () => 2, bits });
    expect(texts).toEqual([
      expect.stringMatching(/^extraRequests: After one event on \/a.* 2 times.* is 1\.$/),
    ]);
    // The comparison with a longer control must still have the finding.
    expect(compared).toMatchObject([{ kind: 'extraRequests', paths: ['/a'] }]);
  });

  it.each<[string, Behaviour['reads'], Behaviour['reads']]>([
    ['has two callbacks in the control too', () => 2, () => 2],
    ['reads twice after some events of the control', (events) => 1 + (events % 2), () => 2],
    ['has a second callback for only two events', () => 1, (events) => (events < 2 ? 2 : 1)],
  ])('passes a client that %s', async (_, inControl, inRound) => {
    const { texts, summary } = await judge({ reads: inControl }, { reads: inRound });
    expect(texts).toEqual(['the requests after 1 watch event']);
    expect(summary).not.toContain('callbacks');
  });

  it('does not count the requests of a loop, and says so', async () => {
    const { texts, summary } = await judge({ reads: () => 1, pollMs: 520 }, { reads: () => 3, pollMs: 520 });
    expect(texts).toEqual([]);
    expect(summary).toContain('Not compared: the number of callbacks for the watches on /a.');
  });
});
