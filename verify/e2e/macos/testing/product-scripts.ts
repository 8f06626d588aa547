/** Every shell script that the product can run or print on the user's computer, by a name that locates it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync, Visitor } from 'vite';
import { routineScript } from '#api/runbook/routine-script.ts';
import { writeScripts } from '#control/drivers/zookeeper/scripts.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { collectScript } from '#features/production/outage/collection/script.ts';
import type { Action, MemberAction } from '#features/production/outage/repair-plan/actions.ts';
import { writeSteps } from '#features/production/outage/repair-plan/steps/write-steps.ts';
import {
  sampleMember,
  sampleRecovery,
  sampleSituation,
  sketchMembers,
} from '#features/production/outage/repair-plan/testing/sample-situation.ts';
import { factsScript, trialScript } from '#features/production/outage/start-inspection/scripts.ts';
import { isValidShell } from './portability.ts';

type Scripts = readonly (readonly [name: string, text: string])[];

const repositoryRoot = fileURLToPath(new URL('../../../..', import.meta.url));
export const canaryScript = readFileSync(join(repositoryRoot, 'build/canary/macos.sh'), 'utf8');

export function productScripts(): Scripts {
  return [
    ...['cluster', 'verify', 'electron', 'renderer', 'build/installer'].flatMap(scriptsInSource),
    [routineScript.fileName, routineScript.text],
    ['muster collect', collectScript({ withData: true })],
    [
      'facts of a start',
      factsScript({ pid: '1', process: { unit: '', loginUser: '' }, questions: ['parts /'] }),
    ],
    ['trial of a start', trialScript({})],
    ...practiceScripts(),
    ...(['script', 'systemd', 'docker', 'kubernetes'] as const).flatMap(repairScripts),
  ];
}

function scriptsInSource(folder: string): Scripts {
  return readdirSync(join(repositoryRoot, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .filter((file) => /\.(?:sh|tsx?)$|installer\/muster$/.test(file))
    .filter((file) => !/\.test\.|\/testing\/|^cluster\/verify\//.test(file))
    .flatMap((file): Scripts => {
      const text = readFileSync(join(repositoryRoot, file), 'utf8');
      return /\.tsx?$/.test(file) ? scriptsInStrings(file, text) : [[file, text]];
    });
}

const shellText = /\$\(|\bawk |\becho -|#!\/|\/dev\/null/;

/** An interpolation becomes a plain word. A fragment that is not valid by itself is checked in its assembled script. */
export function scriptsInStrings(file: string, source: string): Scripts {
  if (!shellText.test(source)) return [];
  const strings: [start: number, text: string][] = [];
  new Visitor({
    Literal: ({ start, value }) => void (typeof value === 'string' && strings.push([start, value])),
    TemplateLiteral: ({ start, quasis }) =>
      void strings.push([start, quasis.map(({ value }) => value.cooked).join('x')]),
  }).visit(parseSync(file, source).program);
  return strings
    .filter(([, text]) => shellText.test(text) && isValidShell(text))
    .map(([start, text]) => [`${file}:${source.slice(0, start).split('\n').length}`, text]);
}

function practiceScripts(): Scripts {
  const folder = temporaryFolder();
  const directory = new ServerDirectory(folder, 1);
  const release = { version: '3.9.6', classPath: ['a.jar'], hasAdminServer: false, scripts: folder };
  writeScripts(
    directory,
    { ...release, java: 'java', javaVersion: 17, logging: 'logback' },
    { clientPort: 2181, proxyPort: 2181 },
  );
  const bin = join(directory.path, 'bin');
  return readdirSync(bin)
    .filter((name) => !/\.(?:xml|pid|zshrc)$/.test(name))
    .map((name) => [`bin/${name}`, readFileSync(join(bin, name), 'utf8')]);
}

const memberActions = Object.keys({
  saveTree: 0,
  snapshot: 0,
  stop: 0,
  copy: 0,
  setAside: 0,
  purge: 0,
  checkSpace: 0,
  writeEpochs: 0,
  writeMyid: 0,
  writeServerList: 0,
  swapFolders: 0,
  moveFiles: 0,
  clear: 0,
  start: 0,
  wait: 0,
} satisfies Record<MemberAction, 0>);

function repairScripts(supervisor: 'script' | 'systemd' | 'docker' | 'kubernetes'): Scripts {
  const site = { ...sampleMember(1).site, isLocal: true, supervisor, unit: 'zookeeper' };
  const members = sketchMembers([
    { zxid: 12, site, files: { invalidFiles: ['log.d'] } },
    { zxid: 12 },
    { zxid: 12 },
  ]);
  const actions = [...memberActions, 'install'].map(
    (kind) => ({ kind, member: members[0], recovery: sampleRecovery() }) as Action,
  );
  return writeSteps(actions, { ...sampleSituation(members), folder: 'next', evidenceId: 'a' }).flatMap(
    ({ action, command }): Scripts =>
      command === null ? [] : [[`step ${action} with ${supervisor}`, command]],
  );
}
