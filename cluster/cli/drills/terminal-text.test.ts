import { describe, expect, it } from 'vitest';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { planRun } from '#drills/run/plan.ts';
import { partialRunRecord } from '#drills/run/record.ts';
import { DrillRun } from '#drills/run/run.ts';
import { runView } from '#drills/run/view.ts';
import { sampleDrill, unsafeRestart } from '#drills/testing/sample.ts';
import { wrap } from '../shared/wrap.ts';
import { eventLine } from './event-line.ts';
import { ageText, clockText } from './format.ts';
import { parsePromptInput } from './prompt-input.ts';
import { statusText } from './status-text.ts';

describe('the drill prompt', () => {
  it.each([
    ['', { kind: 'empty' }],
    ['help', { kind: 'help' }],
    ['help member replace', { kind: 'command', args: ['member', 'replace', '--help'] }],
    ['status', { kind: 'command', args: ['status'] }],
    ['muster start 2', { kind: 'command', args: ['start', '2'] }],
    ['diagnose', { kind: 'diagnose' }],
    ['diagnose 2 diskSlow', { kind: 'command', args: ['drill', 'diagnose', '2', 'diskSlow'] }],
    ['briefing', { kind: 'command', args: ['drill', 'status'] }],
    ['set /a "two words" \'\'', { kind: 'command', args: ['set', '/a', 'two words', ''] }],
    ['drill run D02', { kind: 'invalid', reason: expect.any(String) }],
  ])('parses "%s"', (line, expected) => {
    expect(parsePromptInput(line)).toEqual(expected);
  });
});

describe('the briefing of a running drill', () => {
  it('states the hold time, the state of the alert, updates, unsafe actions and prices', () => {
    const request = { run: 'r1', seed: '1', operator: 'person', autopilot: false, holdMs: null };
    const plan = planRun({ ...request, drill: sampleDrill });
    if (!plan.ok) throw new Error(String(plan.error));
    const run = new DrillRun(plan.value);
    const facts = partialRunRecord(run, { startedWallMs: 0, endedAtMs: 0, actions: [], seconds: [] });
    const view = runView(run, { facts, nowMs: 0 });
    expect(statusText(view)).toContain('The drill ends when the success conditions have held for 30 s.');
    expect(statusText({ ...view, holdLeftMs: 4_200 })).toContain('must hold for another 5 s.');
    const eventful = statusText({
      ...view,
      alert: 'A server is down.',
      isAlertResolved: true,
      updates: ['Logins are still slow.'],
      actions: [unsafeRestart(61_000)],
      repairPrices: { configuration: 10, other: 0 },
    });
    expect(eventful).toMatch(
      /down. \(resolved\).*Update: Logins.*01:01 +you: restart member 2. Unsafe: The leader.*costs 10 points/s,
    );
  });
});

describe('terminal formatting', () => {
  it('wraps between words with a hanging indent', () => {
    expect(wrap('00:01  one two three four', { width: 15, hang: 7 })).toBe(
      '00:01  one two\n       three\n       four',
    );
    expect(wrap('one\ntwo\n\nthree\n- four\n', { width: 80 })).toBe('one two\n\nthree\n- four');
    expect(wrap('a-word-that-does-not-fit at all\n\nnext', { width: 10 })).toBe(
      'a-word-that-does-not-fit\nat all\n\nnext',
    );
  });

  it('formats elapsed times and ages', () => {
    expect([clockText(83_900), clockText(3_600_000)]).toEqual(['01:23', '60:00']);
    const day = 86_400_000;
    expect([null, 0.5, 1, 3].map((days) => ageText(days === null ? null : 0, (days ?? 0) * day))).toEqual([
      'never',
      'today',
      'yesterday',
      '3 days ago',
    ]);
  });

  it('formats events with their details, in the terms of the engine', () => {
    const event = (kind: EnsembleEvent['kind'], facts: EnsembleEvent['facts'] = {}): EnsembleEvent => ({
      sequence: 1,
      atMs: 0,
      level: 'info',
      member: 2,
      kind,
      facts,
    });
    expect(eventLine(event('leaderElected', { term: 4 }), 'paxos')).toBe('leader 2 elected (ballot 4)');
    expect(eventLine(event('snapshotInstalled', { index: 7, from: null }), 'raft')).toBe(
      'member 2 installed a snapshot (index 7)',
    );
    expect(eventLine(event('snapshotInstalled'), 'zookeeper')).toMatch(/^server 2 /);
    expect(eventLine(event('rebuildStarted'), 'raft')).toBe('rebuild from a backup started');
    expect(eventLine(event('memberBecameLeader'), 'raft')).toBeNull();
  });
});
