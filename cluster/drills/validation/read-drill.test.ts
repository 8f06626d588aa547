import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { inChinese } from '#i18n/chinese.ts';
import { minimalDrillFile } from '../testing/sample.ts';
import { formatDrillProblem } from './problem.ts';
import { readDrill } from './read-drill.ts';

function problemsOf(text: string): readonly string[] {
  const result = readDrill(text, 'my.yaml');
  return result.ok ? [] : result.error.map(formatDrillProblem);
}

/** The minimal drill as YAML, with some fields replaced. */
function withFields(changes: object): string {
  return stringify({ ...minimalDrillFile, ...changes });
}

describe('reading a drill', () => {
  it('accepts a minimal drill', () => {
    const result = readDrill(stringify(minimalDrillFile), 'my.yaml');
    expect(result).toMatchObject({ ok: true, value: { id: 'T01', hold: '30s', ensemble: { size: 3 } } });
  });

  it('reports the position of a YAML syntax error', () => {
    expect(problemsOf('id: T01\ntitle: "open\nlevel: 1\n')[0]).toMatch(/^my\.yaml:\d+:\d+: Invalid YAML: /);
    expect(problemsOf('id: T01\nid: T02\n')[0]).toMatch(
      /^my\.yaml:2:1: Invalid YAML: Map keys must be unique/,
    );
  });

  it('reports missing fields and suggests corrections for misspelled ones', () => {
    const { title, ...rest } = minimalDrillFile;
    expect(problemsOf(stringify(rest))).toEqual(['my.yaml:1:1: title: This field is required.']);
    expect(problemsOf(stringify({ titel: title, ...rest }))).toEqual([
      expect.stringMatching(
        /^my\.yaml:1:1: titel: Unknown field "titel"\. Valid values: title, format, id, /,
      ),
    ]);
  });

  it.each<readonly [string, object, RegExp]>([
    [
      'an unknown fault',
      { method: [{ fault: { kind: 'kil' }, target: '$leader' }] },
      /^my\.yaml:\d+:\d+: method\[0\]\.fault\.kind: "kil" is not allowed here\. Valid values: kill, /,
    ],
    [
      'an unknown fault field',
      { method: [{ fault: { kind: 'slowDisk', delay: 5 }, target: '$leader' }] },
      /method\[0\]\.fault\.delay: Unknown field "delay"\. Valid values: .*delayMs/,
    ],
    [
      'a field of another fault',
      { method: [{ fault: { kind: 'slowDisk', cpuShare: 0.3 }, target: '$leader' }] },
      /fault\.cpuShare: Unknown field "cpuShare"\. Valid values: (?=.*delayMs)(?!.*cpuShare)/,
    ],
    [
      'an unknown target member',
      { method: [{ fault: { kind: 'kill' }, target: '1,9' }] },
      /method\[0\]\.target: Unknown member 9: the highest member id is 3\./,
    ],
    [
      'a diagnosis with an unknown member',
      {
        diagnosis: { ...minimalDrillFile.diagnosis, answer: { members: ['7'], cause: 'processTerminated' } },
      },
      /diagnosis\.answer\.members: Unknown member 7/,
    ],
    [
      'an empty range',
      { success: [{ probe: 'healthyVoters', tolerance: { min: 3, max: 1 } }] },
      /success\[0\]\.tolerance: .*`min` must not exceed `max`/,
    ],
    [
      'a non-numeric range limit',
      { success: [{ probe: 'healthyVoters', tolerance: { max: 'x' } }] },
      /success\[0\]\.tolerance\.max: Expected a number, got "x"\./,
    ],
    [
      'an unknown health finding',
      { success: [{ probe: 'findings', tolerance: { excludes: 'memberUnresponsve' } }] },
      /success\[0\]\.tolerance: This probe never returns "memberUnresponsve"\. Valid values: memberUnresponsive, /,
    ],
    [
      'an unknown setting',
      { success: [{ probe: 'setting', with: { name: 'preVot' }, tolerance: true }] },
      /success\[0\]\.with\.name: Invalid value \("preVot"\): unknown setting/,
    ],
    [
      'an invalid target',
      { method: [{ fault: { kind: 'kill' }, target: 'everybody' }] },
      /method\[0\]\.target: Invalid target "everybody"/,
    ],
    [
      'an undefined variable',
      { symptoms: 'It is $leder.' },
      /symptoms: \$leder is not defined in `roles` .* Valid values: \$leader, /,
    ],
    [
      'an unknown probe',
      { success: [{ probe: 'helth', tolerance: 'healthy' }] },
      /success\[0\]\.probe: Unknown probe "helth"\. Valid values: health, /,
    ],
    [
      'a probe without its argument',
      { success: [{ probe: 'process', tolerance: 'up' }] },
      /success\[0\]\.with\.member: This field is required\./,
    ],
    [
      'a value that the probe never returns',
      { success: [{ probe: 'health', tolerance: 'well' }] },
      /success\[0\]\.tolerance: This probe never returns "well"\. Valid values: .*healthy/,
    ],
    [
      'an unknown command',
      { rollbacks: [{ command: 'member.strat', with: { member: 1 } }] },
      /rollbacks\[0\]\.command: Unknown command "member\.strat"\. Valid values: member\.start, /,
    ],
    [
      'invalid command input',
      { rollbacks: [{ command: 'member.start', with: { member: 'first' } }] },
      /rollbacks\[0\]\.with\.member: Expected a number, got "first"\./,
    ],
    [
      'a command that writes to a user file',
      {
        preparation: [
          { command: 'tree.export', with: { from: {}, path: '/', file: '/home/me/.ssh/id_ed25519' } },
        ],
      },
      /^my\.yaml:\d+:5: preparation\[0\]\.command: "tree\.export" is not allowed: a drill may access only its own ensemble/,
    ],
    [
      'a file path as the backup destination',
      { rollbacks: [{ command: 'backup.take', with: { to: '/home/me/.ssh/id_ed25519' } }] },
      /rollbacks\[0\]\.with\.to: Unknown field "to"\./,
    ],
    [
      'a file path as the restore source',
      { rollbacks: [{ command: 'backup.restore', with: { backup: '/home/me/my.backup' } }] },
      /rollbacks\[0\]\.with\.backup: Invalid value \("\/home\/me\/my\.backup"\): .*backup/,
    ],
    [
      'an unknown command field',
      { rollbacks: [{ command: 'member.start', with: { member: 1, force: true } }] },
      /rollbacks\[0\]\.with\.force: Unknown field "force"\. Valid values: member\./,
    ],
    [
      'an autopilot escalation without steps',
      { autopilot: { policies: ['restartCrashed'], outcome: 'escalates' } },
      /autopilot\.outcome: `steps` is required if `outcome` is `escalates`/,
    ],
    [
      'two leaders',
      { roles: { leader: 'leader', other: 'leader' } },
      /roles: Only one member can be the leader\./,
    ],
    [
      'followers without a leader',
      { roles: { leader: 'follower', second: 'follower', third: 'follower' } },
      /roles: Too many followers \(3\) for an ensemble of 3/,
    ],
    [
      'a time limit below par plus hold',
      { limit: '10s' },
      /limit: The time limit \(10s\) is shorter than `par.recover`/,
    ],
  ])('rejects %s', (_, changes, problem) => {
    const problems = problemsOf(withFields(changes));
    expect(problems).toEqual([expect.stringMatching(problem)]);
  });

  it('accepts a saved result only after the step that defines it', () => {
    const reference = [
      { command: 'change.plan', with: { change: { kind: 'replace', member: '$leader' } }, as: 'plan' },
      { command: 'member.start', with: { member: '$plan.member' } },
      { command: 'znode.set', with: { path: '/a', data: { utf8: 'new' }, version: -1 } },
      { wait: { probe: 'leader', tolerance: { noneOf: [null, '$leader'] } } },
    ];
    expect(problemsOf(withFields({ operators: { ...minimalDrillFile.operators, reference } }))).toEqual([]);
    const early = [...reference].reverse();
    expect(
      problemsOf(withFields({ operators: { ...minimalDrillFile.operators, reference: early } })),
    ).toEqual([expect.stringMatching(/operators\.reference\[2\]\.with\.member: \$plan is not defined/)]);
  });

  it('rejects a file path passed through a variable', () => {
    const znode = { path: '/home/me/.profile', data: { utf8: '' }, mode: 'persistent', acl: null };
    const preparation = [
      { command: 'znode.create', with: znode, as: 'made' },
      { command: 'backup.take', with: { to: '$made.path' } },
    ];
    expect(problemsOf(withFields({ preparation }))).toEqual([
      expect.stringMatching(/preparation\[1\]\.with\.to: Unknown field "to"\./),
    ]);
  });

  it('rejects excessive or cyclic nesting', () => {
    const deep = /Nesting exceeds 50 levels\.$/;
    const texts = [
      `id: T01\nmethod: ${'['.repeat(100_000)}`,
      `id: T01\nmethod:\n  ${'- '.repeat(5_000)}`,
      'id: T01\nmethod:\n  with: &a { x: *a }',
      `id: T01\nmethod: [&a ${'['.repeat(30)}${']'.repeat(30)}, ${'['.repeat(30)}*a${']'.repeat(30)}]`,
    ];
    for (const text of texts)
      expect(problemsOf(text)).toEqual([
        expect.stringMatching(new RegExp(`^my.yaml:[23]:\\d+: ${deep.source}`)),
      ]);
  });

  it('rejects exponential alias expansion', () => {
    const bomb = ['a: &a [x, x, x, x, x, x, x, x, x]'];
    for (const [name, of] of ['ba', 'cb', 'dc', 'ed', 'fe'].map((pair) => [...pair]))
      bomb.push(`${name}: &${name} [*${of}, *${of}, *${of}, *${of}, *${of}, *${of}, *${of}]`);
    expect(problemsOf(bomb.join('\n'))[0]).toMatch(/Invalid YAML: .*alias/);
  });
});

it.each([
  [{ method: 'x' }, '此处应为列表，而不是 "x"。'],
  [{ success: [{ probe: 'helth', tolerance: 'healthy' }] }, '未知探测项“helth”。'],
])('translates the problem in %j with its parameters', (changes, expected) => {
  const result = readDrill(withFields(changes), 'my.yaml');
  expect(result.ok ? [] : result.error.map(({ reason }) => inChinese(reason))).toEqual([expected]);
});
