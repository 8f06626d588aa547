import { expect, it } from 'vitest';
import { shellScript } from '#features/production/outage/repair-plan/steps/shell-script.ts';
import { scriptExcerpt } from './script-excerpt.ts';

it('keeps the change of a script, and omits its checks, its functions and the call of the step', () => {
  const script = shellScript(['move_aside /data'], { checks: ['check_host zk-1'] });
  expect(scriptExcerpt(`${script} && echo done`)).toBe(
    '(\n  step() {\n    move_aside /data\n  }\n  …\n) && echo done',
  );
});

it('begins a stop with the plain command, as a comment that cannot run without the checks', () => {
  const stop =
    "choose_launcher /zk/bin/zkServer.sh '' ''; $launcher /zk/bin/zkServer.sh stop /zk/zoo.cfg; kill 7";
  expect(scriptExcerpt(shellScript([stop], { checks: ['check_host zk-1'] }))).toBe(
    '# /zk/bin/zkServer.sh stop /zk/zoo.cfg\n…',
  );
});
