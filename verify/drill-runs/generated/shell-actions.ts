/** What a generated player types in the shell of a ZooKeeper server. It reaches only the drill's own servers and folders. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SeededRandom } from '#base/seeded-random.ts';

const shellTimeoutMs = 60_000;

/** Resolves to false if the command fails. */
export function runInShell(dataFolder: string, member: number, command: string): Promise<boolean> {
  const shell = join(dataFolder, 'members', String(member), 'bin', 'shell');
  return new Promise((resolve) => {
    execFile(shell, ['sh', '-c', command], { timeout: shellTimeoutMs }, (failure) =>
      resolve(failure === null),
    );
  });
}

/** No edit may make a server listen beyond loopback, or contact a port that is not the drill's. */
const fixedSettings = /^(?:admin\.|clientPort|DigestAuth)/;
const addedSettings = [
  'forceSync=no',
  'skipACL=yes',
  'snapCount=5000',
  'snapCount=many',
  'globalOutstandingLimit=2000',
  'peerType=observer',
  'sessionRequireClientSASLAuth=true',
  'dataLogDir=./txlog',
  'serverCnxnFactory=netty',
];
const jvmFlags = [
  '-Xmx768m',
  '-Xmx768mb',
  '-Xmx2m',
  '-Xms1g',
  '-XX:+UseG1GC',
  '-XX:+UseZooGC',
  '-XX:+ExitOnOutOfMemoryError',
  '-Djute.maxbuffer=200',
  '-Dzookeeper.forceSync=no',
  '-Dfile.encoding=UTF-8',
];

/** An edit of `zoo.cfg` or `java.env`. Most are derived from the lines that the file has. */
export function configurationEdit(random: SeededRandom, directory: string): string {
  const names = readFileSync(join(directory, 'conf', 'zoo.cfg'), 'utf8').match(/^[^#=\s]+(?==)/gm) ?? [];
  const name = random.pick(names.filter((it) => !fixedSettings.test(it)));
  const edit = (script: string) => `sed -i '${script}' conf/zoo.cfg`;
  const addFlag = () => `echo 'SERVER_JVMFLAGS="$SERVER_JVMFLAGS ${random.pick(jvmFlags)}"' >> conf/java.env`;
  return random.pick([
    edit(`/^${name}=/d`),
    edit(`/^${name}=/s/$/${random.pick(name.startsWith('server.') ? ['x', ' '] : ['0', 'x', ' '])}/`),
    `echo ${random.pick(addedSettings)} >> conf/zoo.cfg`,
    `echo ${random.pick(addedSettings)} >> conf/zoo.cfg`,
    `echo '# Checked after the incident.' >> conf/${random.pick(['zoo.cfg', 'java.env'])}`,
    addFlag(),
    addFlag(),
  ]);
}

export function administrativeCommand(random: SeededRandom, path: string): string {
  const command = random.pick([
    `setquota -n 1 ${path}`,
    `setquota -B 1 ${path}`,
    `listquota ${path}`,
    `setAcl -R ${path} world:anyone:r`,
    `setAcl ${path} digest:ops:x:cdrwa`,
    `deleteall ${path}`,
    'reconfig -remove 3',
    'config',
    `getAllChildrenNumber ${path}`,
    `sync ${path}`,
  ]);
  return `zkCli.sh ${command}`;
}

export interface CopyStyle {
  /** Saves `data` in `place`, which exists. */
  copy(place: string): string;
  /** Takes a file or folder out of the database. */
  remove(path: string, place: string): string;
  /** Whether the place has all the data once the files are removed, and once they are only copied. */
  readonly keeps: Readonly<Record<'removed' | 'copied', boolean>>;
}

const deleting = (copy: CopyStyle['copy'], isComplete = true): CopyStyle => ({
  copy,
  remove: (path) => `rm -r ${path}`,
  keeps: { removed: isComplete, copied: isComplete },
});

export const copyStyles: readonly CopyStyle[] = [
  deleting((place) => `cp -a data ${place}/`),
  deleting((place) => `for f in data/version-2/*; do cp $f ${place}/old-$(basename $f); done`),
  deleting((place) => `tar cf ${place}/saved data`),
  deleting((place) => `cd data && tar czf ${place}/data.tgz version-2`),
  {
    copy: () => 'true',
    remove: (path, place) => `mv ${path} ${place}/`,
    keeps: { removed: true, copied: false },
  },
  deleting((place) => `tar czf ${place}/data.tgz conf`, false),
  deleting((place) => `cp -a data ${place}/ && truncate -s 100 ${place}/data/version-2/log.*`, false),
  deleting((place) => `ln -s $PWD/data ${place}/data`, false),
];
