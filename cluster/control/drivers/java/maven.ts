/** Downloads pinned jars with the user's Maven, so that their mirrors, proxies and credentials apply. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import crossSpawn from 'cross-spawn';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { killWindowsTree } from '#control/supervisor/process-identity.ts';
import { errorText, LocalizedError } from '#i18n/error.ts';
import { javaMessages } from '#i18n/messages/java.en.ts';
import { findMaven, type SearchScope, searchScope } from './locations.ts';
import { killWithParent } from './watchdog.ts';

export interface JarSet {
  /** Used in messages and as a folder name, such as `kafka-3.9.1`. */
  readonly name: string;
  /** `group:artifact:version`. Runtime dependencies are included. */
  readonly artifacts: readonly string[];
  /** Dependencies to omit, as `group:artifact`. Either part may be `*`. */
  readonly exclusions?: readonly string[];
}

interface FetchOptions {
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
  readonly scope?: SearchScope;
  /** The executable of the Java that runs Maven, which would not find one outside PATH. */
  readonly java?: string;
  /** Called with the name of each downloaded file. Maven does not know the total in advance. */
  readonly onProgress?: (file: string) => void;
}

const defaultTimeoutMs = 15 * 60_000;
const indexFile = 'jars.txt';
const mavenArguments = [
  '--batch-mode',
  '--strict-checksums',
  // Otherwise Maven caches a failed lookup for a day.
  '--update-snapshots',
  'org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies',
  '-DincludeScope=runtime',
  '-DoutputDirectory=lib',
];

function projectFile({ artifacts, exclusions = [] }: JarSet): string {
  const tags = ['groupId', 'artifactId', 'version'];
  const coordinates = (text: string) =>
    text
      .split(':')
      .map((part, index) => `<${tags[index]}>${part}</${tags[index]}>`)
      .join('');
  const omitted = exclusions.map((name) => `<exclusion>${coordinates(name)}</exclusion>`).join('');
  return [
    `<project><modelVersion>4.0.0</modelVersion>${coordinates('muster:jars:1')}<dependencies>`,
    ...artifacts.map(
      (name) => `<dependency>${coordinates(name)}<exclusions>${omitted}</exclusions></dependency>`,
    ),
    '</dependencies></project>',
  ].join('\n');
}

/** The hash keeps sets with the same name but different artifacts apart. */
function cacheFolder(home: string, set: JarSet): string {
  const hash = createHash('sha256').update(projectFile(set)).digest('hex').slice(0, 8);
  return resolve(home, 'jars', `${set.name}-${hash}`);
}

/** Returns the folder of a downloaded set, or null if any jar is missing. `home` is Muster's state folder. */
export function findJars(home: string, set: JarSet): string | null {
  const folder = cacheFolder(home, set);
  if (!existsSync(join(folder, indexFile))) return null;
  const jars = readFileSync(join(folder, indexFile), 'utf8').split('\n');
  return jars.every((jar) => existsSync(join(folder, jar))) ? folder : null;
}

async function runMaven(maven: string, cwd: string, options: FetchOptions): Promise<void> {
  const { signal, scope = searchScope(), java, timeoutMs = defaultTimeoutMs } = options;
  const child = crossSpawn.spawn(maven, mavenArguments, {
    cwd,
    env: {
      MAVEN_OPTS: '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC',
      ...scope.env,
      ...(java && { JAVA_HOME: dirname(dirname(java)) }),
    },
    windowsHide: true,
  });
  killWithParent(child);
  let problem = '';
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (raw) => {
      const line = stripVTControlCharacters(raw).trim();
      const file = /Downloaded from .*\/(\S+) \(/.exec(line)?.[1];
      if (file !== undefined) options.onProgress?.(file);
      if (line !== '' && !problem.startsWith('[ERROR]')) problem = line;
    });
  const timeout = AbortSignal.timeout(timeoutMs);
  try {
    const [code] = await once(child, 'close', { signal: AbortSignal.any([timeout, signal ?? timeout]) });
    if (code !== 0) throw new Error(problem || `mvn: ${code ?? child.signalCode}`);
  } catch (error) {
    // On Windows the child is cmd.exe, and Maven's JVM would outlive it.
    if (process.platform === 'win32' && child.exitCode === null && child.pid !== undefined)
      killWindowsTree(child.pid);
    child.kill('SIGKILL');
    if (signal?.aborted) throw new LocalizedError(javaMessages.cancelled);
    throw timeout.aborted ? new LocalizedError(javaMessages.timedOut({ seconds: timeoutMs / 1000 })) : error;
  }
}

async function download(maven: string, home: string, set: JarSet, options: FetchOptions): Promise<string> {
  const folder = cacheFolder(home, set);
  await mkdir(dirname(folder), { recursive: true, mode: 0o700 });
  const staging = await mkdtemp(`${folder}.partial-`);
  try {
    await writeFile(join(staging, 'pom.xml'), projectFile(set));
    await runMaven(maven, staging, options);
    const jars = join(staging, 'lib');
    await writeFile(join(jars, indexFile), (await readdir(jars)).join('\n'));
    if (existsSync(folder) && findJars(home, set) === null) await rm(folder, { recursive: true });
    await rename(jars, folder).catch((error: unknown) => {
      // Another process may have completed the same download first.
      if (findJars(home, set) === null) throw error;
    });
    return folder;
  } finally {
    await rm(staging, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Returns the folder with the jars, downloading them if necessary. The folder appears only when complete. */
export async function fetchJars(
  home: string,
  set: JarSet,
  options: FetchOptions = {},
): Promise<Result<string, ApiError>> {
  const cached = findJars(home, set);
  if (cached !== null) return ok(cached);
  const what = javaMessages.downloadFailed({ name: set.name });
  const maven = findMaven(options.scope ?? searchScope());
  if (maven === null)
    return fail({
      code: 'refused',
      what,
      meaning: javaMessages.mavenNotFound,
      todo: javaMessages.installMaven,
      facts: { reason: 'mavenMissing' },
    });
  try {
    return ok(await download(maven, home, set, options));
  } catch (error) {
    const todo = javaMessages.downloadAdvice;
    return fail({ code: 'operationFailed', what, meaning: errorText(error), todo, facts: {} });
  }
}
