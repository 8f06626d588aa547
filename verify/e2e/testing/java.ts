/** Compiles the Java programs in `interop/` against Debian's ZooKeeper jars. */
import { accessSync, constants, mkdirSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fail, ok, type Result } from '#base/result.ts';
import { repositoryRoot } from '#build/make.js';
import { findApache } from '#client/testing/apache.ts';
import { quickStartFlags } from '#client/testing/real-server.ts';
import { runExternal } from './external-program.ts';

const zookeeperJar = '/usr/share/java/zookeeper.jar';

/** Returns the paths of `java` and `javac`, or the missing prerequisite. */
export function findJava(): Result<{ readonly java: string; readonly javac: string }, string> {
  const apache = findApache();
  if (!apache.ok) return apache;
  const javac = (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => join(folder, 'javac'))
    .find(isExecutable);
  if (javac === undefined) return fail('no Java compiler is installed (no `javac` in PATH)');
  return ok({ java: apache.value.java, javac });
}

const recipes = ['lock', 'queue', 'election'].map((name) => `/usr/share/java/zookeeper-recipes-${name}.jar`);
const classPath = [zookeeperJar, ...recipes].join(':');

/**
 * Compiles `interop/NAME.java` into `folder` and returns the command to run. If `name` includes a subfolder,
 * all files in that subfolder are compiled.
 */
export async function compileJava(
  name: string,
  folder: string,
): Promise<{ readonly command: string; readonly args: readonly string[] }> {
  const found = findJava();
  if (!found.ok) throw new Error(found.error);
  mkdirSync(folder, { recursive: true });
  const sourceRoot = join(repositoryRoot, 'verify/e2e/interop');
  const [subfolder, main = name] = name.split('/');
  const sources =
    main === name
      ? [join(sourceRoot, `${name}.java`)]
      : readdirSync(join(sourceRoot, subfolder ?? '')).map((file) => join(sourceRoot, subfolder ?? '', file));
  const compiled = await runExternal({
    command: found.value.javac,
    args: [
      ...quickStartFlags.map((flag) => `-J${flag}`),
      '-Xlint:all',
      '-Werror',
      '-encoding',
      'UTF-8',
      '-proc:none',
      '-implicit:none',
      '-Xlint:-path',
      '-cp',
      classPath,
      '-d',
      folder,
      ...sources,
    ],
  });
  if (compiled.code !== 0) throw new Error(`${name}.java: ${compiled.errors}`);
  return {
    command: found.value.java,
    args: ['-Xmx128m', ...quickStartFlags, '-Dfile.encoding=UTF-8', '-cp', `${folder}:${classPath}`, main],
  };
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
