/** Locates Java and Apache ZooKeeper's jars and scripts. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { ZooKeeperSource } from '#control/supervisor/supervisor-options.ts';
import type { DisplayText } from '#i18n/message.ts';
import { zookeeperMessages } from '#i18n/messages/zookeeper.en.ts';
import { formerJarSets } from '#migrations/home.ts';
import { findJava, type Java } from '../java/find-java.ts';
import { homebrewPrefixes, type SearchScope, searchScope } from '../java/locations.ts';
import { fetchJars, findJars, type JarSet } from '../java/maven.ts';

export interface Installation {
  readonly java: string;
  readonly javaVersion: number;
  readonly version: string;
  readonly classPath: readonly string[];
  readonly logging: 'log4j' | 'logback';
  /** Whether Jetty is on the class path. Without it, ZooKeeper ignores `admin.enableServer`. */
  readonly hasAdminServer: boolean;
  /** The folder for `zkServer.sh` and the other scripts, which may be missing. */
  readonly scripts: string;
}
type Release = Omit<Installation, 'java' | 'javaVersion'>;

const oldestJava = 8;
const pinnedVersion = '3.9.6';
const pinnedJars: JarSet = {
  name: `zookeeper-${pinnedVersion}`,
  // The server's POM declares the others as provided or optional. `zkCli.sh` needs JLine for its prompt.
  artifacts: [
    `org.apache.zookeeper:zookeeper:${pinnedVersion}`,
    'ch.qos.logback:logback-classic:1.3.15',
    'commons-cli:commons-cli:1.5.0',
    'io.dropwizard.metrics:metrics-core:4.1.12.1',
    'org.xerial.snappy:snappy-java:1.1.10.5',
    'org.eclipse.jetty:jetty-servlet:9.4.58.v20250814',
    'com.fasterxml.jackson.core:jackson-databind:2.15.2',
    'org.jline:jline:3.30.14',
  ],
};

const debianHome = '/usr/share/zookeeper';
const debianJars = '/usr/share/java';

export function findServerJava(env: NodeJS.ProcessEnv): Promise<Result<Java, ApiError>> {
  return findJava({ oldest: oldestJava }, searchScope(env));
}

export async function findInstallation(
  source: ZooKeeperSource & { readonly stateFolder: string },
  env = process.env,
): Promise<Result<Installation, ApiError>> {
  const java = await findServerJava(env);
  if (!java.ok) return java;
  const release = await findRelease(source, searchScope(env), java.value.path);
  return release.ok
    ? ok({ ...release.value, java: java.value.path, javaVersion: java.value.version })
    : release;
}

async function findRelease(
  { home, fetch, signal, onDownload, stateFolder }: ZooKeeperSource & { readonly stateFolder: string },
  scope: SearchScope,
  java: string,
): Promise<Result<Release, ApiError>> {
  if (fetch === true) {
    const jars = await fetchJars(stateFolder, pinnedJars, {
      scope,
      java,
      ...(signal && { signal }),
      ...(onDownload && { onProgress: onDownload }),
    });
    return jars.ok ? readRelease(jars.value) : jars;
  }
  const named = home ?? scope.env['ZOOKEEPER_HOME'] ?? '';
  if (named !== '') return readRelease(resolve(named));
  const fetched = [pinnedJars.artifacts, ...formerJarSets(pinnedJars.artifacts)].flatMap(
    (artifacts) => findJars(stateFolder, { ...pinnedJars, artifacts }) ?? [],
  );
  const homebrewHomes = homebrewPrefixes(scope).map((prefix) => join(prefix, 'opt/zookeeper'));
  const releases = [debianHome, homebrewHomes, fetched].flat().map(readRelease);
  return releases.find((release) => release.ok) ?? refuse(zookeeperMessages.notFound);
}

function readRelease(home: string): Result<Release, ApiError> {
  const release = home === debianHome ? debianRelease() : unpackedRelease(home);
  if (release === null) return refuse(zookeeperMessages.notInHome({ home }));
  const { version } = release;
  const isTooOld = version.localeCompare('3.8', 'en', { numeric: true }) < 0;
  return isTooOld ? refuse(zookeeperMessages.tooOld({ home, version })) : ok(release);
}

/** The manifest of Debian's jar lists all dependencies except a logging backend, the servlet API and JLine 2, which needs Jansi 1. */
function debianRelease(): Release | null {
  const version = versionIn(debianJars);
  if (version === null) return null;
  const jar = (name: string) => `${debianJars}/${name}.jar`;
  return {
    version,
    classPath: ['zookeeper', 'slf4j-log4j12', 'log4j-1.2', 'servlet-api', 'jline2', 'jansi1'].map(jar),
    logging: 'log4j',
    hasAdminServer: ['jetty9-servlet', 'servlet-api'].every((name) => existsSync(jar(name))),
    scripts: join(debianHome, 'bin'),
  };
}

/** A binary release has its jars in `lib`, and Homebrew in `libexec`. */
function unpackedRelease(home: string): Release | null {
  for (const folder of ['lib', 'libexec', 'libexec/lib', '.']) {
    const version = versionIn(join(home, folder));
    if (version === null) continue;
    const scripts = join(home, folder.startsWith('libexec') ? 'libexec/bin' : 'bin');
    const hasAdminServer = readdirSync(join(home, folder)).some((name) => name.startsWith('jetty-servlet-'));
    return { version, classPath: [join(home, folder, '*')], logging: 'logback', hasAdminServer, scripts };
  }
  return null;
}

function versionIn(folder: string): string | null {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return null;
  const versions = readdirSync(folder).flatMap(
    (name) => /^zookeeper-(\d+\.\d+\.\d+)\.jar$/.exec(name)?.[1] ?? [],
  );
  return versions[0] ?? null;
}

function refuse(what: DisplayText): Result<never, ApiError> {
  const todo = zookeeperMessages.install({ version: pinnedVersion });
  return fail({ code: 'refused', what, meaning: '', todo, facts: { reason: 'zookeeperMissing' } });
}
