/** The scripts that change a server's files. They name its folders `$D` and `$L`, and its configuration `$C`. */

import { assert } from '#base/assert.ts';
import { shellQuote as quote } from '#base/command-text.ts';
import { hex } from '#base/ids.ts';
import { checksumFile, recoveredFiles } from '#features/shared/copies/recovered-files.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import { type Action, recoveredFolder } from '../actions.ts';
import { lineList, memberName } from '../names.ts';
import { isContainer, type Site } from '../site.ts';
import type { Listing, Member, Recovery } from '../situation.ts';
import {
  checkStagedCommand,
  checksumOfText,
  type Installation,
  installStatements,
  isInstalledTest,
} from './install-commands.ts';
import { endIfDone, refuseUnless } from './shell-script.ts';

export interface FileChange {
  readonly text: DisplayText;
  /** The script of the change, or null if only a person can make the change. `isDone` is a test. */
  readonly script: { readonly isDone: string; readonly statements: readonly string[] } | null;
  readonly needsRoot?: true;
  /** The data files after the change, if it affects them. Null stands for files that are not known. */
  readonly apply?: (before: Listing | null) => Listing | null;
}

export const foldersOf = ({ dataDir, dataLogDir }: Site): readonly string[] =>
  dataDir === dataLogDir ? ['"$D"'] : ['"$D"', '"$L"'];

/** The argument of `has_folders`. */
export const foldersArgument = (settings: readonly string[]): string =>
  quote(settings.join('').replace(/[^\w/.-]/g, ''));

const oldValue = (file: string, value: number | string | null | undefined): DisplayText =>
  typeof value === 'number'
    ? messages.oldValue({ file, value: String(value) })
    : messages.noOldValue({ file });

const without = (isRemoved: (name: string) => boolean) => (before: Listing | null) =>
  before && {
    names: before.names.filter((name) => !isRemoved(name)),
    checksums: Object.fromEntries(Object.entries(before.checksums).filter(([name]) => !isRemoved(name))),
  };

const epochChecksums = (current: number, accepted: number) => ({
  currentEpoch: checksumOfText(String(current)),
  acceptedEpoch: checksumOfText(String(accepted)),
});

const rewriteConfiguration = (filter: string) =>
  `old=$C.bak-$(date +%s) && cp -p "$C" "$old" && { ${filter}; } < "$old" > "$C"`;
const canEditConfiguration = (site: Site) => site.config !== undefined && !isContainer(site);

const changes = {
  setAside({ data }) {
    const files = data.files?.invalidFiles ?? [];
    const folderOf = (file: string) => (file.startsWith('log.') ? '"$L"' : '"$D"');
    const pathOf = (file: string) => `${folderOf(file)}/version-2/${quote(file)}`;
    return {
      text: messages.setAside({ files: files.join(', ') }),
      script: {
        isDone: files.map((file) => `[ ! -e ${pathOf(file)} ]`).join(' && '),
        statements: files.map(
          (file) => `mv ${pathOf(file)} ${folderOf(file)}/${quote(`invalid.${file}`)} || exit`,
        ),
      },
      apply: without((name) => files.includes(name)),
    };
  },
  purge({ data }) {
    const { snapshot = 0, log = 0 } = data.files?.needed ?? {};
    const eachOlder = (command: string) =>
      `each_older "$D"/version-2/snapshot ${hex(snapshot)} ${command} && each_older "$L"/version-2/log ${hex(log)} ${command}`;
    const name = `snapshot.${snapshot.toString(16)}`;
    return {
      text: messages.purge({ snapshot: name }),
      script: {
        isDone: eachOlder('false'),
        statements: [
          refuseUnless(`ls "$D"/version-2/${name}* >/dev/null`, `${name} is missing.`),
          eachOlder('rm'),
        ],
      },
      apply: without(
        (file) => Number(`0x${file.split('.')[1]}`) < (file.startsWith('log.') ? log : snapshot),
      ),
    };
  },
  writeEpochs({ data }) {
    const { current = 0, accepted = 0, stored } = data.files?.epochs ?? {};
    const files = Object.entries({ accepted, current }).map(([name, epoch]) => [
      epoch,
      `"$D"/version-2/${name}Epoch`,
    ]);
    return {
      text: concatText`${messages.writeEpochs({ current, accepted })} ${oldValue('currentEpoch', stored?.currentEpoch)} ${oldValue('acceptedEpoch', stored?.acceptedEpoch)}`,
      script: {
        isDone: files.map(([epoch, path]) => `grep -sqx ${epoch} ${path}`).join(' && '),
        statements: [files.map(([epoch, path]) => `printf ${epoch} > ${path}`).join(' && ')],
      },
      apply: (before) =>
        before && { ...before, checksums: { ...before.checksums, ...epochChecksums(current, accepted) } },
    };
  },
  writeMyid({ id, site, storedId }) {
    const image = isContainer(site) ? site.deployment?.image : undefined;
    if (image?.rewritesMyid) return { text: messages.setId({ id, setting: image.idSource }), script: null };
    return {
      text: concatText`${messages.writeMyid({ id })} ${oldValue('myid', storedId)}`,
      script: { isDone: `has_myid ${id}`, statements: [`echo ${id} > "$D"/myid`] },
    };
  },
  writeServerList({ site, correctedList }) {
    const { lines = [], oldLines = [], dynamicFile } = correctedList ?? {};
    const setting =
      (isContainer(site) ? site.deployment?.settings.servers : undefined) ??
      `\`${dynamicFile ?? site.config ?? 'zoo.cfg'}\``;
    const [pattern, print] = [
      String.raw`'^[[:space:]]*server\.[0-9]'`,
      `printf '%s\\n' ${lines.map(quote).join(' ')}`,
    ];
    const script = {
      isDone: `[ "$(grep ${pattern} "$C")" = "$(${print})" ]`,
      statements: [rewriteConfiguration(`grep -v ${pattern}; ${print}`)],
    };
    return {
      text: concatText`${messages.writeServerList({ setting, lines: lineList(lines) })} ${oldLines.length === 0 ? messages.noOldList : messages.oldList({ lines: lineList(oldLines) })}`,
      script: canEditConfiguration(site) && dynamicFile === undefined ? script : null,
      needsRoot: true,
    };
  },
  swapFolders({ site }) {
    const swapped = site.folderSettings.map((line) =>
      line.replace(/^data(Log)?/, (_, log) => (log ? 'data' : 'dataLog')),
    );
    const script = {
      isDone: `has_folders ${foldersArgument(swapped)}`,
      statements: [
        rewriteConfiguration(
          "sed -e 's/^[[:space:]]*dataDir/dataLogDir/' -e t -e 's/^[[:space:]]*dataLogDir/dataDir/'",
        ),
      ],
    };
    return {
      text: messages.swapFoldersIn({
        file: site.config ?? 'zoo.cfg',
        dataDir: site.dataLogDir,
        dataLogDir: site.dataDir,
      }),
      script: canEditConfiguration(site) && swapped.length > 0 ? script : null,
      needsRoot: true,
    };
  },
  moveFiles({ data }) {
    const isLogs = data.files?.misplaced[0] === 'logs';
    const [from, to] = isLogs ? ['"$D"', '"$L"'] : ['"$L"', '"$D"'];
    const files = (isLogs ? ['log.*'] : ['*Epoch', 'snapshot.*']).map((name) => `${from}/version-2/${name}`);
    return {
      text: isLogs ? messages.moveLogs : messages.moveSnapshots,
      script: {
        isDone: `! ls ${files.at(-1)} >/dev/null 2>&1`,
        statements: [
          `mkdir -p ${to}/version-2 && inherit_owner ${to}/version-2 ${from}/version-2 ${from} || exit`,
          `for f in ${files.join(' ')}; do [ ! -e "$f" ] || mv -n "$f" ${to}/version-2/ || exit; done`,
        ],
      },
    };
  },
  clear: (member) => ({
    text: messages.clear({ server: memberName(member) }),
    script: {
      isDone: `! ls "$D"/version-2/ "$L"/version-2/ 2>&1 | grep -Eq '^(log|snapshot)[.]|Epoch|denied'`,
      statements: [`move_aside ${foldersOf(member.site).join(' ')}`],
    },
    apply: () => ({ names: [], checksums: {} }),
  }),
} satisfies Readonly<Record<string, (member: Member) => FileChange>>;

function installationOf({ site }: Member, recovery: Recovery): Installation {
  const staged = `"$D"/${recoveredFolder(recovery)}`;
  const [dataDir = '', dataLogDir = dataDir] = foldersOf(site);
  const { epoch, id } = recovery.plan;
  return { dataDir, dataLogDir, staged, epoch, id, checksum: `"$(cat ${staged}.${checksumFile})"` };
}

function install(member: Member, recovery: Recovery): FileChange {
  const installation = installationOf(member, recovery);
  const { staged, epoch } = installation;
  return {
    text: messages.install({ server: memberName(member), folder: recoveredFolder(recovery) }),
    script: {
      isDone: isInstalledTest(installation),
      statements: [
        refuseUnless(
          `[ -s ${staged}.${checksumFile} ]`,
          'The recovered files are not here. Run the step that copies them first.',
        ),
        ...installStatements(installation),
        `rm -f ${staged}.${checksumFile}`,
      ],
    },
    apply: () => ({ names: [recoveredFiles(epoch)[2]], checksums: epochChecksums(epoch, epoch) }),
  };
}

/** The local files that are the input of `receiveStatements`. Some images have no `tar`. */
export const transferredFiles = (recovery: Recovery): readonly string[] =>
  [checksumFile, `version-2/${recoveredFiles(recovery.plan.epoch)[2]}`].map(
    (name) => `${recoveredFolder(recovery)}/${name}`,
  );

export function receiveStatements(member: Member, recovery: Recovery): readonly string[] {
  const installation = installationOf(member, recovery);
  const { staged, epoch } = installation;
  const [accepted, current, snapshot] = recoveredFiles(epoch);
  return [
    endIfDone(isInstalledTest(installation)),
    refuseUnless('read -r sum', 'There are no recovered files. Run the step that combines the copies first.'),
    `R=${staged}`,
    `mkdir -p "$R" && echo "$sum" > "$R".${checksumFile} && cat > "$R"/${snapshot} || exit`,
    `printf ${epoch} > "$R"/${current} && printf ${epoch} > "$R"/${accepted} || exit`,
    'for f in "$R"*; do inherit_owner "$f" "$D"/version-2 "$D"; done',
    checkStagedCommand({ ...installation, staged: '"$R"', checksum: '"$sum"' }),
  ];
}

export const changesFiles = ({ kind }: Action): boolean => kind === 'install' || kind in changes;

export const hasKnownFolders = ({ dataDir, dataLogDir }: Site): boolean =>
  dataDir !== undefined && dataLogDir !== undefined;

export function fileChangeOf(action: Action): FileChange {
  const table: Partial<Record<Action['kind'], (member: Member) => FileChange>> = changes;
  const { kind, member } = action;
  const change = kind === 'install' ? install(member, action.recovery) : member && table[kind]?.(member);
  assert(change !== undefined && member !== undefined, 'the action changes the files of a server');
  return hasKnownFolders(member.site) ? change : { ...change, script: null };
}
