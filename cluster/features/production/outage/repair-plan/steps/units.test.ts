/** Runs the commands for a unit against a model of systemd's dependencies, on generated hosts. */
// @module-tag sampled
import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { writeEvidence } from '../../diagnosis/testing/outages.ts';
import { sampleMember } from '../testing/sample-situation.ts';
import { shellScript } from './shell-script.ts';
import { supervisorFor } from './supervisors.ts';

/** `links/UNIT` has a line for each unit that depends on it. Only `BoundBy` takes effect in every job mode. */
const systemctl = `stop() {
  rm -f "active/$1"
  for other in $(sed -En "s/^($2)=//p" "links/$1"); do [ ! -e "active/$other" ] || stop "$other" '[A-Za-z]+'; done
}
for unit; do :; done
case $* in
  *ActiveState*) if [ -e "active/$unit" ]; then echo ActiveState=active; elif [ -e "broken/$unit" ]; then echo ActiveState=failed; else echo ActiveState=inactive; fi ;;
  *SubState*) [ ! -e "crashing/$unit" ] || echo SubState=auto-restart ;;
  *RequiredBy*) for name in $(echo "$3" | tr , ' '); do grep "^$name=" "links/$unit"; done ;;
  stop*ignore-requirements*) stop "$unit" BoundBy ;;
  stop*) stop "$unit" '[A-Za-z]+' ;;
  start*) [ -e "broken/$unit" ] || : > "active/$unit" ;;
esac
exit 0`;

const relations = ['RequiredBy', 'RequisiteOf', 'BoundBy', 'ConsistsOf', 'PropagatesStopTo'] as const;

interface Dependent {
  /** Selects the server's unit or an earlier dependent. */
  readonly on: number;
  readonly relation: (typeof relations)[number];
  readonly isActive: boolean;
}

function host(dependents: readonly Dependent[], files: Record<string, string> = {}) {
  const names = ['zk.service', ...dependents.map((_, index) => `app${index}.service`)];
  const linksOf = (position: number) =>
    dependents.flatMap(({ on, relation }, index) =>
      on % (index + 1) === position ? `${relation}=app${index}.service\n` : [],
    );
  const root = writeEvidence({
    ...Object.fromEntries(names.map((name, position) => [`links/${name}`, linksOf(position).join('')])),
    ...Object.fromEntries(
      names.flatMap((name, at) => (dependents[at - 1]?.isActive === false ? [] : [[`active/${name}`, '']])),
    ),
    ...files,
  });
  writeFileSync(join(root, 'systemctl'), `#!/bin/sh\n${systemctl}`, { mode: 0o755 });
  const site = { ...sampleMember(1).site, supervisor: 'systemd', unit: 'zk' } as const;
  const run = (kind: 'stop' | 'start') => {
    const script = shellScript([supervisorFor(site)[kind].command ?? '']).replaceAll('/run/', `${root}/`);
    const env = { PATH: `${root}:${process.env['PATH']}` };
    const { status, stderr } = spawnSync('sh', ['-c', script], { cwd: root, env, encoding: 'utf8' });
    return `${status} ${stderr}`.trim();
  };
  return { root, run, active: () => readdirSync(join(root, 'active')).sort() };
}

const dependent = (relation: Dependent['relation']) => [{ on: 0, relation, isActive: true }];

describe('the stop and start of a unit', { tags: ['posix'] }, () => {
  it('leave exactly the same units running, also if the stop is repeated', () => {
    const generated = fc.record({
      on: fc.nat(4),
      relation: fc.constantFrom(...relations),
      isActive: fc.boolean(),
    });
    fc.assert(
      fc.property(fc.array(generated, { minLength: 2, maxLength: 4 }), (dependents) => {
        const { run, active } = host(dependents);
        const before = active();
        expect([run('stop'), run('stop'), run('start'), active()]).toEqual(['0', '0', '0', before]);
      }),
      { numRuns: sampleSize({ quick: 3, full: 20 }) },
    );
  });

  it('do not interrupt a unit that requires the server', () => {
    const { run, active } = host(dependent('RequiredBy'));
    expect([run('stop'), active()]).toEqual(['0', ['app0.service']]);
  });

  it('keep a crashing unit from starting the server in between', () => {
    const { run, active } = host(dependent('RequiredBy'), { 'crashing/app0.service': '' });
    expect([run('stop'), active(), run('start'), active().length]).toEqual(['0', [], '0', 2]);
  });

  it('fail with the name of a unit that does not return, and start it when they are repeated', () => {
    const { root, run, active } = host(dependent('BoundBy'), { 'broken/app0.service': '' });
    expect([run('stop'), run('start')]).toEqual(['0', expect.stringMatching(/^1 .*start again: app0/)]);
    rmSync(join(root, 'broken'), { recursive: true });
    expect([run('start'), active().length]).toEqual(['0', 2]);
  });

  it('do not start a unit that was stopped on purpose since an earlier stop', () => {
    const { root, run, active } = host(dependent('BoundBy'));
    run('stop');
    writeFileSync(join(root, 'active/zk.service'), '');
    expect([run('stop'), run('start'), active()]).toEqual(['0', '0', ['zk.service']]);
  });
});
