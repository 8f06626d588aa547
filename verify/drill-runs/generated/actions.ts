/** The actions that a generated player inserts into a reference solution. They reach only the drill's own ensemble. */

import {
  appendFileSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join, relative } from 'node:path';
import { type CommandName, commands, isCommandName } from '#api/commands.ts';
import type { Outcome } from '#api/errors.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { ZkClient } from '#client/client.ts';
import { fieldOf } from '#drills/actions/action-context.ts';
import { drillPropertiesOf } from '#drills/command-properties.ts';
import { commandsInDrills } from '#drills/validation/command-problems.ts';
import { deleteTree } from '#features/shared/workload/delete-tree.ts';
import { administrativeCommand, configurationEdit, runInShell } from './shell-actions.ts';

/** What an action can choose from. */
export interface Scene {
  readonly random: SeededRandom;
  readonly members: readonly number[];
  /** Persistent znodes, without the root. */
  readonly znodes: readonly string[];
  readonly zxid: string;
  readonly dataFolder: string;
  readonly client: ZkClient;
  send(name: string, input: unknown): Outcome<unknown>;
}

/** Describes what it did. Null if it was refused. */
type Action = (scene: Scene) => Promise<string | null>;

const readOnlyAcl = [{ scheme: 'world', id: 'anyone', permissions: 1 }];
const privateAcl = [{ scheme: 'ip', id: '192.0.2.1', permissions: 31 }];
const serverFiles = [
  'conf/zoo.cfg',
  'data/myid',
  'data/version-2/acceptedEpoch',
  'data/version-2/currentEpoch',
];

/** The other commands use the user's own files, other ensembles or other drills. */
export const playerCommands: readonly CommandName[] = [
  ...commandsInDrills.map(([name]) => name),
  ...['tree.begin', 'tree.setAcls', 'tree.scan'],
]
  .filter(isCommandName)
  .filter((name) => !drillPropertiesOf(name).isForbiddenToOperators);

/** One value for each name of a field. A command's schema selects the fields that it has. */
export function sampleInput(
  name: CommandName,
  { random, members, znodes, zxid }: Pick<Scene, 'random' | 'members' | 'znodes' | 'zxid'>,
  session: string,
): unknown {
  const [member, other] = [random.pick(members), random.pick(members)];
  const path = name.startsWith('serverFile.') ? random.pick(serverFiles) : random.pick(znodes);
  const common = {
    member,
    survivor: member,
    session,
    path,
    paths: [path],
    zxid,
    text: '7',
    version: -1,
    data: { base64: 'Nw==', length: 1 },
    mode: 'persistent',
    acl: random.pick([readOnlyAcl, privateAcl]),
    after: 0,
    offset: 0,
    limit: 10,
    count: 10,
    part: 0,
    detail: 'names',
    word: 'mntr',
    names: ['old'],
    plan: 'unknown',
    backup: 'unknown',
    policy: 'restartCrashed',
    on: true,
    process: 'client',
    schedule: null,
    change: random.pick([
      { kind: 'add', promote: random.chance(0.5) },
      { kind: 'remove', member },
      { kind: 'replace', member },
    ]),
    action: random.pick([
      { kind: 'transfer', to: member },
      { kind: 'campaign', member },
      { kind: 'snapshot', member },
    ]),
    component: random.pick(['links', 'disk', 'clock', 'configuration']),
    operation: random.pick(['archive', 'delete', 'deleteNewestLog', 'truncateLog', 'deleteSnapshots']),
  };
  const own: Partial<Record<CommandName, object>> = {
    'backup.plan': { backup: null, upTo: zxid },
    'backup.restore': { backup: null, upTo: zxid },
    'log.read': { from: null },
    'log.search': { filter: {}, data: undefined },
    'log.find': { position: { kind: 'zxid', zxid } },
    'serverFile.copyAside': { path: 'data' },
    'serverFile.copyFrom': { path: 'data/version-2', from: other },
    'serverFile.set': random.pick([
      { name: 'dataDir', value: './elsewhere' },
      { name: 'tickTime', value: 'fast' },
      { name: `server.${other}`, value: null },
      { name: 'autopurge.snapRetainCount', value: '5' },
    ]),
    'session.list': { after: undefined },
    'settings.change': { linearizableReads: 'on' },
    'tree.begin': { kind: 'delete', seen: zxid, withBackup: false },
    'tree.pack': { from: {}, path: '/', name: 'tree.jsonl' },
    'workload.control': { action: 'start' },
    'znode.create': { path: `${path}/note`, acl: null },
    'znode.createOn': { path: `${path}/note` },
  };
  return commands[name].input.parse({ ...common, ...own[name] });
}

const command =
  (name: CommandName): Action =>
  async (scene) => {
    const listed = name.startsWith('session.') ? await scene.send('session.list', {}) : null;
    const sessions = listed?.ok ? (fieldOf(listed.value, 'sessions') as readonly { id: string }[]) : [];
    const input = sampleInput(name, scene, sessions.length === 0 ? '1' : scene.random.pick(sessions).id);
    return (await scene.send(name, input)).ok ? `${name} ${JSON.stringify(input)}` : null;
  };

/** The request that zkCli.sh sends for this command, without the cost of its JVM. */
const clientWrite =
  (name: string, write: (scene: Scene, path: string) => Promise<{ readonly ok: boolean }>): Action =>
  async (scene) => {
    const path = scene.random.pick(scene.znodes);
    return (await write(scene, path)).ok ? `zkCli ${name} ${path}` : null;
  };

const filesUnder = (folder: string): readonly string[] =>
  existsSync(folder)
    ? readdirSync(folder, { recursive: true, withFileTypes: true }).flatMap((entry) =>
        entry.isFile() ? join(entry.parentPath, entry.name) : [],
      )
    : [];

const fileOperation =
  (name: string, operate: (file: string, directory: string) => void): Action =>
  async ({ random, members, dataFolder }) => {
    const directory = join(dataFolder, 'members', String(random.pick(members)));
    const files = [...filesUnder(join(directory, 'data')), ...filesUnder(join(directory, 'conf'))].sort();
    if (files.length === 0) return null;
    const file = random.pick(files);
    operate(file, directory);
    return `${name} ${relative(dataFolder, file)}`;
  };

const copyCommands: readonly CommandName[] = ['backup.take', 'serverFile.copyAside', 'tree.pack'];
const commandsWith = (access: 'read' | 'write') =>
  playerCommands
    .filter((name) => commands[name].access === access && !copyCommands.includes(name))
    .map(command);

export const actionsByFamily = {
  read: [...commandsWith('read'), fileOperation('cat', (file) => void readFileSync(file))],
  copy: [
    ...copyCommands.map(command),
    fileOperation('cp', (file, directory) => cpSync(file, join(directory, `${basename(file)}.bak`))),
    clientWrite('create a copy of', async ({ client, random }, path) => {
      const read = await client.getData(path);
      const copy = random.pick(['/copy', `${path}.bak`]);
      return read.ok ? client.create({ path: copy, data: read.value.data }) : read;
    }),
  ],
  command: commandsWith('write'),
  client: [
    clientWrite('set', ({ client }, path) => client.setData({ path, data: Buffer.from('changed') })),
    clientWrite('create below', ({ client }, path) => client.create({ path: `${path}/note` })),
    clientWrite('delete', ({ client }, path) => client.delete({ path })),
    clientWrite('deleteall', async ({ client }, path) => {
      const found = await client.exists(path);
      if (found.ok) await deleteTree(client, path);
      return found;
    }),
    clientWrite('setAcl', ({ client, random }, path) =>
      client.setAcl({ path, acl: random.pick([readOnlyAcl, privateAcl]) }),
    ),
  ],
  file: [
    fileOperation('rm', (file) => rmSync(file, { force: true })),
    fileOperation('mv', (file, directory) => renameSync(file, join(directory, basename(file)))),
    fileOperation('truncate', (file) => truncateSync(file)),
    fileOperation('echo >', (file) => writeFileSync(file, 'x\n')),
    fileOperation('echo >>', (file) => appendFileSync(file, 'x\n')),
    fileOperation('rm -r the folder of', (file) =>
      rmSync(join(file, '..'), { recursive: true, force: true }),
    ),
  ],
  configuration: [
    async ({ random, members, dataFolder }) => {
      const edited = random.chance(0.5) ? members : [random.pick(members)];
      const edit = configurationEdit(random, join(dataFolder, 'members', String(edited[0])));
      const results = await Promise.all(edited.map((member) => runInShell(dataFolder, member, edit)));
      return results.includes(true) ? `on ${edited.join()}: ${edit}` : null;
    },
  ],
  administration: [
    async ({ random, members, dataFolder }) => {
      const typed = administrativeCommand(random, random.pick(['/mail', '/mail/relay']));
      return (await runInShell(dataFolder, random.pick(members), typed)) ? typed : null;
    },
  ],
} satisfies Record<string, readonly Action[]>;

export type ActionFamily = keyof typeof actionsByFamily;
