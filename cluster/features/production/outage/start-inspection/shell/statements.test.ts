// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These strings are shell scripts.
// @module-tag sampled
/** Compares what the reader makes of generated scripts with what Bash does when it runs them. */
import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { installedHost, mainClass } from '../testing/model-host.ts';

const name = fc.constantFrom('A', 'B', 'C');
const part = fc.oneof(
  fc.constantFrom('x', 'a/b.c', '7', "''", '"p q"', '"$1"', '$#', '$(dirname /a/b)', '`basename /a/b`'),
  fc
    .tuple(
      name,
      fc.constantFrom(
        '$@',
        '"$@"',
        '${@:-d}',
        '${@-d}',
        '${@:=e}',
        '${@:+f}',
        '${@#a/}',
        '${@%%.*}',
        '${@%c}',
        '$(echo $@)',
        '${#@}',
      ),
    )
    .map(([variable, form]) => form.replace('$@', '${@}').replace('@', variable)),
);
const word = fc.array(part, { minLength: 1, maxLength: 3 }).map((parts) => parts.join(''));
const condition = fc.oneof(
  fc
    .tuple(
      name,
      fc.constantFrom(
        '[ -n "$@" ]',
        '[ "x$@" = x ]',
        '[[ $@ == *x* ]]',
        '! test -z "$@"',
        '[ "$@" != 7 -a -d /usr ]',
      ),
    )
    .map(([variable, form]) => form.replace('@', variable)),
  fc.constantFrom('true', 'false', 'printf ""', '[ $# -gt 1 ]'),
);
const { statement } = fc.letrec<{ statement: string }>((tie) => ({
  statement: fc.oneof(
    { maxDepth: 2 },
    fc
      .tuple(fc.constantFrom('', 'export '), name, fc.constantFrom('=', '+='), word)
      .map((parts) => parts.join('')),
    name.map((variable) => `unset ${variable}`),
    fc
      .tuple(condition, tie('statement'), tie('statement'))
      .chain(([test, a, b]) =>
        fc.constantFrom(
          `if ${test}; then ${a}; else ${b}; fi`,
          `${test} && { ${a}; } || { ${b}; }`,
          `( ${a} ); ${b}`,
          `for B in 1 $A; do ${test} || continue; ${a}; done`,
          `case $C in '' | x*) ${a} ;; *) ${b} ;; esac`,
          `f() { ${test} && return; ${a}; }; f u v`,
        ),
      ),
  ),
}));

it('gives the flags that Bash gives, whenever it claims to know them', { tags: ['posix'] }, async () => {
  const bodies = fc.sample(
    fc.array(statement, { minLength: 1, maxLength: 5 }),
    sampleSize({ quick: 30, full: 400 }),
  );
  const flags = '$(for w in "$A" $B "$C"; do echo "-Dzookeeper.v=${w}."; done)';
  const scripts = bodies.map((body) => `${body.join('\n')}\njava ${flags} ${mainClass} /opt/zk/conf/zoo.cfg`);
  const input = `java() { echo "$*"; }\n${scripts.map((script) => `(set -- start /opt/zk/conf/zoo.cfg\n${script}\n)`).join('\n')}`;
  const real = String(execFileSync('bash', { input, env: { PATH: process.env['PATH'] } })).split('\n');
  let followed = 0;
  for (const [index, script] of scripts.entries()) {
    const lines = await installedHost()
      .write('/opt/zk-1/bin/zkServer.sh', `#!/bin/bash\n${script}`)
      .inspect();
    if (lines['nextStart'] !== 'launched') continue;
    followed += 1;
    expect(lines['nextFlags'], script).toBe(real[index]?.match(/-D\S+/g)?.join(' '));
  }
  expect(followed / scripts.length).toBeGreaterThan(0.5);
});
