/** The steps that end a plan: they collect every server again, and diagnose or verify the result. */
import { shellQuote as quote } from '#base/command-text.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Repair } from '../actions.ts';
import { memberName } from '../names.ts';
import { isListed, leaderLast } from '../predicates.ts';
import { isContainer, type Site } from '../site.ts';
import type { Member } from '../situation.ts';
import type { Draft } from './draft.ts';
import { endIfDone, shellScript } from './shell-script.ts';
import { local, supervisorFor } from './supervisors.ts';

export function collectCommand(site: Site, stem: string): string | null {
  const { shell, helperShell, saveOutput } = supervisorFor(site);
  // A second container has no generated configuration.
  const image = isContainer(site) ? site.deployment?.image : undefined;
  const namesFolders = image !== undefined || site.supervisor === 'engine';
  const options = [
    ['--name', site.name],
    ['--config', site.config ?? (site.sharesHost ? 'CONFIG' : undefined)],
    ['--data-dir', namesFolders ? site.dataDir : undefined],
    ['--data-log-dir', namesFolders ? site.dataLogDir : undefined],
  ].flatMap(([option, value]) => (value === undefined ? [] : `${option} ${quote(value)}`));
  const collect = ['muster collect --with-data', ...options].join(' ');
  if (shell === null) return null;
  const archive = `${stem}.tar.gz`;
  const direct = `${saveOutput === undefined ? '' : `${saveOutput(stem)}; `}${collect} | ${shell} > ${archive}`;
  const isWhole = `tar -tf ${archive} 2>/dev/null | grep -q /result.txt`;
  // An archive with its last entry has failed for a reason that a second container does not remove.
  const attempts =
    helperShell === undefined
      ? direct
      : `${direct} 2>/dev/null || { ! ${isWhole} && { ${collect} | ${helperShell} > ${archive}; }; }`;
  // A pipe has the exit code of its last command, and a shell that gets no script succeeds.
  return `${attempts} && { ${isWhole} || { echo ${archive} is empty or incomplete. >&2; false; }; }`;
}

export interface EndingContext {
  readonly members: readonly Member[];
  /** The new folder for the evidence that the plan collects. */
  readonly folder: string;
  /** Stands for any server if the evidence names none. */
  readonly anySite: Site;
}

function collectStep(member: Pick<Member, 'id' | 'site'>, folder: string): Draft {
  const stem = `${folder}/${member.site.name}`;
  const command = collectCommand(member.site, stem);
  const server =
    member.site.host === undefined && member.id === null ? messages.eachServer : memberName(member);
  const text = (command === null ? messages.collectByHand : messages.collectData)({ server, folder: stem });
  return {
    action: 'collect',
    member,
    ...local(command),
    text,
    otherwise: ['continue', messages.otherwiseCollect],
  };
}

/** `options` are those of the next diagnosis. */
export function endingSteps(
  { kind, stopsAll }: Pick<Repair, 'kind' | 'stopsAll'>,
  options: readonly string[],
  { members, folder, anySite }: EndingContext,
): readonly Draft[] {
  const isFinal = kind === 'repair' || kind === 'advice';
  const last = {
    action: isFinal ? 'verify' : 'diagnose',
    text: isFinal ? messages.verify : messages.diagnose,
    expect: isFinal ? messages.expectVerified : messages.expectPlan,
    otherwise: ['stop', messages.otherwiseNewPlan],
  } as const;
  if (anySite.engineFolder !== undefined) {
    const data = `--data ${quote(anySite.engineFolder)}`;
    return [{ ...last, ...local(`muster doctor ${data}${isFinal ? ` && muster wal verify ${data}` : ''}`) }];
  }
  const named = members.filter(
    (it) =>
      (it.id !== null || members.length === 1 || it.site.host !== undefined) && (isListed(it) || !isFinal),
  );
  const targets = named.length > 0 ? leaderLast(named) : [{ id: null, site: anySite }];
  const collections = [...new Map(targets.map((it) => [it.site.name, it])).values()].map((it) =>
    collectStep(it, folder),
  );
  const resume = kind === 'repair' ? members[0] && supervisorFor(members[0].site).resume : undefined;
  const command = [
    `muster diagnose ${folder}`,
    ...(stopsAll && collections.some((step) => step.command === null) ? ['--stopped'] : []),
    ...options,
    ...(resume === undefined ? [] : ['&&', resume]),
  ];
  return [
    {
      action: 'createFolder',
      // A folder that has files may be the safety copy of a later plan.
      ...local(shellScript([endIfDone(`[ -z "$(ls ${folder} 2>&1)" ]`), `mkdir ${folder}`])),
      text: messages.createFolder,
      otherwise: ['repeat', messages.otherwiseFolder],
    },
    ...collections,
    { ...last, ...local(command.join(' ')) },
  ];
}
