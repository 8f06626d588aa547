import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repositoryRoot } from './make.js';

it.each([{}, { DISPLAY: ':59999.0' }, { DISPLAY: 'localhost:10.0' }, { WAYLAND_DISPLAY: 'wayland-9' }])(
  "runs the app's muster command without a display in %j",
  { tags: ['posix'] },
  (display) => {
    const env = { ...display, PATH: '/usr/bin:/bin', MUSTER_APP: '/bin/echo' };
    const launcher = join(repositoryRoot, 'build/installer/muster');
    const args = String(execFileSync(launcher, ['get', '/a'], { env }));
    expect(args).toMatch(/ --ozone-platform=headless -- get \/a\n$/);
    expect(args, 'its jobs can use sudo').not.toContain('--no-zygote');
  },
);
