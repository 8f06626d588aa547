import { describe, expect, it } from 'vitest';
import { inChinese } from '#i18n/chinese.ts';
import { type EngineName, engineNames } from '../engine/engines.ts';
import { sampleFindings, untranslatedWords, valueNames } from '../testing/sample-findings.ts';
import { adviceWithCommands } from './actions.ts';
import { findingText, type RemedyContext, remedyFor } from './findings.ts';
import { type HealthReason, healthReason } from './health.ts';

function ensemble(
  reasons: readonly HealthReason[],
  { engine = 'raft', level = 'degraded' }: { engine?: EngineName; level?: 'degraded' | 'noQuorum' } = {},
): RemedyContext {
  return {
    engine,
    leader: level === 'noQuorum' ? null : 1,
    health: { level, total: 3, reasons: reasons.map((reason) => ({ ...reason, sinceMs: 0 })) },
    settings: { elections: 'manual', preVote: 'off' },
    members: [1, 2, 3].map((id) => ({ id, process: { kind: id === 3 ? 'crashed' : 'up' } })),
  };
}

const todo = (finding: HealthReason, context: RemedyContext) =>
  String(adviceWithCommands(remedyFor(finding, context)));
const missing = (member: number): HealthReason => ({
  kind: 'directoryRefused',
  member,
  problem: 'missing',
  lastOutput: null,
});

describe('the text and advice of findings', () => {
  it('are tested for every kind', () => {
    const kinds = healthReason.options.map((option) => option.shape.kind.value);
    expect(new Set(sampleFindings.map(({ kind }) => kind))).toEqual(new Set(kinds));
  });

  it.each(engineNames)('exist in both languages and show no enum value on %s', (engine) => {
    for (const finding of sampleFindings) {
      const { advice } = remedyFor(finding, ensemble([finding], { engine }));
      for (const text of [findingText(finding, engine), advice]) {
        expect(valueNames(String(text)), String(text)).toEqual([]);
        expect(inChinese(text)).toMatch(/\p{Script=Han}/u);
        expect(untranslatedWords(inChinese(text)), inChinese(text)).toEqual([]);
      }
    }
  });

  it('name log positions in the terms of the engine', () => {
    const stalled: HealthReason = { kind: 'applyStalled', member: 2, applied: 255, behind: 9 };
    const texts = engineNames.map((engine) => String(findingText(stalled, engine)));
    expect(texts.map((text) => /at (.*) \(/.exec(text)?.[1])).toEqual(['index 255', 'slot 255', 'zxid 0xff']);
  });
});

it('moves the folders aside that a ZooKeeper server is configured with', () => {
  const context = ensemble([missing(3)], { engine: 'zookeeper' });
  const versionFolders = ['data2/version-2', 'data log/version-2'];
  expect(
    todo(missing(3), {
      ...context,
      members: context.members.map((member) => ({ ...member, versionFolders })),
    }),
  ).toContain(
    "`muster server move-aside 3 data2/version-2`, `muster server move-aside 3 'data log/version-2'`",
  );
});

describe('the remedy for a one-way cut', () => {
  const cut = (from: number, to: number): HealthReason => ({ kind: 'linkCut', from, to, silentMs: 3_000 });

  it('names the listen address of a member that receives from no peer', () => {
    expect(todo(cut(1, 2), ensemble([cut(1, 2), cut(3, 2)]))).toBe(
      'Member 2 can send but not receive. Check that it listens on the address that its peers use. ' +
        'For an injected fault, run `muster fault repair configuration 2` or `muster fault repair links 2`.',
    );
  });

  it('names the peer addresses of a member that reaches no peer', () => {
    expect(todo(cut(2, 1), ensemble([cut(2, 1), cut(2, 3)]))).toContain('Member 2 can receive but not send.');
  });

  it('suspects no address if the cuts at a member have different directions', () => {
    expect(remedyFor(cut(1, 2), ensemble([cut(1, 2), cut(2, 3)])).actions).toEqual([
      { kind: 'repair', component: 'links', member: null },
    ]);
  });
});

describe('the actions of a finding', () => {
  it('replace a member only while there is a quorum', () => {
    expect(todo(missing(2), ensemble([missing(2)]))).toContain('Command: `muster member replace 2`.');
    expect(remedyFor(missing(2), ensemble([missing(2)], { level: 'noQuorum' })).actions).toEqual([]);
  });

  it('start a member with or without a quorum', () => {
    const down: HealthReason = { kind: 'memberDown', member: 3, state: 'crashed', lastOutput: null };
    for (const level of ['degraded', 'noQuorum'] as const)
      expect(remedyFor(down, ensemble([down], { level })).actions).toEqual([{ kind: 'start', member: 3 }]);
  });

  it('recover after the loss of a majority, and rebuild after the loss of all voters', () => {
    const afterLosing = (...members: number[]) =>
      remedyFor(missing(1), ensemble(members.map(missing), { level: 'noQuorum' })).actions;
    expect(afterLosing(1, 2)).toEqual([{ kind: 'recover' }]);
    expect(afterLosing(1, 2, 3)).toEqual([{ kind: 'rebuild' }]);
  });

  it.each(engineNames)('keep the data of a misconfigured member on %s', (engine) => {
    const foreign: HealthReason = {
      kind: 'directoryRefused',
      member: 2,
      problem: 'foreign',
      lastOutput: null,
    };
    expect(remedyFor(foreign, ensemble([foreign, missing(1)], { engine })).actions).toEqual([
      { kind: 'repair', component: 'configuration', member: 2 },
    ]);
  });

  it('transfer leadership only away from the affected member', () => {
    const starved = (member: number): HealthReason => ({
      kind: 'starved',
      member,
      loopLagMs: 900,
      othersMs: 1,
    });
    expect(remedyFor(starved(1), ensemble([starved(1)])).actions).toEqual([{ kind: 'transfer' }]);
    expect(remedyFor(starved(2), ensemble([starved(2)])).actions).toEqual([]);
  });

  it('start a manual election on a running member', () => {
    expect(todo({ kind: 'noLeader' }, ensemble([]))).toContain(
      'Commands: `muster campaign 1`, `muster campaign 2`.',
    );
  });

  it('use no command that Apache ZooKeeper lacks', () => {
    const advice = sampleFindings
      .filter(({ kind }) => kind !== 'changeUnfinished')
      .map((finding) => todo(finding, ensemble([finding], { engine: 'zookeeper' })));
    expect(
      advice.filter((text) => /muster (member|transfer|campaign|settings|recover|rebuild)/.test(text)),
    ).toEqual([]);
  });
});
