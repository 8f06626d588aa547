/** `ZOOKEEPER_HOME` makes the tests of remote connections use the jars in its `lib` folder instead of Debian's. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ApacheOptions } from './apache.ts';

const { ZOOKEEPER_HOME: home } = process.env;

export const selectedRelease: Pick<ApacheOptions, 'classPath' | 'isLegacy'> = home
  ? {
      classPath: join(home, 'lib', '*'),
      isLegacy: readdirSync(join(home, 'lib')).some((jar) => /^zookeeper-3\.4\./.test(jar)),
    }
  : {};
