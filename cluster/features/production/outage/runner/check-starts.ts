/** Checks, before a plan changes anything, that Muster can start each server again and change its files. */
import { concatText, type DisplayText } from '#i18n/message.ts';
import { incidentMessages } from '#i18n/messages/incident.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import { startMessages as messages } from '#i18n/messages/start.en.ts';
import { controlOf } from '../hosts/control.ts';
import type { Host } from '../hosts/host.ts';
import { problemOf } from '../hosts/program-runner.ts';
import type { Action } from '../repair-plan/actions.ts';
import type { Site } from '../repair-plan/site.ts';
import type { Member } from '../repair-plan/situation.ts';
import { type StartProblem, startProblems } from '../repair-plan/start-check.ts';
import { changesFiles, fileChangeOf } from '../repair-plan/steps/file-changes.ts';
import { shellScript } from '../repair-plan/steps/shell-script.ts';
import { supervisorFor } from '../repair-plan/steps/supervisors.ts';
import { hostOf } from './step-runner.ts';

/**
 * Returns the obstacles, each with its next step. Asking a start script for its command runs that script, so it is done
 * only once the operator has approved the plan.
 */
export async function checkStarts(
  actions: readonly Action[],
  hosts: readonly Host[],
  { isApproved } = { isApproved: false },
): Promise<readonly DisplayText[]> {
  const members = new Set(
    actions.flatMap(({ kind, member }) => (kind === 'stop' || kind === 'start' ? member : [])),
  );
  const obstacles = [...members].map(async (member) => {
    const [own, host] = [actions.filter((it) => it.member === member), hostOf(member, hosts)];
    if (host === undefined || member.site.start === undefined) return [];
    const known = startProblems(member.site, member.data.files?.snapshotBytes).filter((it) =>
      isObstacle(it, member, own),
    );
    if (known.length > 0 || host.container !== null) return known.map(({ text }) => text);
    return isApproved ? askScript(member, host) : checkAccess(member, own, host);
  });
  return (await Promise.all(obstacles)).flat();
}

/** The plan for a server that does not serve may itself correct its permissions, its folders or its space. */
function isObstacle({ kind }: StartProblem, { site, state }: Member, own: readonly Action[]): boolean {
  if (kind === 'volume') return true;
  // A script is asked for its Java instead, and a person can choose another.
  if (kind === 'java' || kind === 'script' || kind === 'user') return site.supervisor === 'systemd';
  if (kind === 'configuration') return site.supervisor === 'systemd' || site.supervisor === 'script';
  if (kind === 'space' && own.some((it) => it.kind === 'purge' || it.kind === 'checkSpace')) return false;
  if (kind === 'folder' && own.some((it) => it.kind === 'checkSpace')) return false;
  return state === 'serving' || (state === 'running' && !own.some((it) => it.kind === 'advice'));
}

/** Returns the parameters of a message about the failure, or null. */
async function attempt(host: Host, site: Site, step: { command: string; user: string | undefined }) {
  const script = shellScript([], { checks: [`${step.command} || exit`], site });
  const result = await controlOf(host).run({ script, place: 'files', user: step.user, isProbe: true });
  return result.exitCode === 0 ? null : { server: site.name, user: step.user, problem: problemOf(result) };
}

async function checkAccess(
  { site }: Member,
  own: readonly Action[],
  host: Host,
): Promise<readonly DisplayText[]> {
  const { start, checkStart } = supervisorFor(site);
  const edit = own
    .filter(changesFiles)
    .map(fileChangeOf)
    .find(({ needsRoot, script }) => needsRoot && script !== null);
  const [isReadOnly, denied, failure] = await Promise.all([
    edit && attempt(host, site, { command: '[ -w "$C" ] && [ -w "$(dirname "$C")" ]', user: undefined }),
    own.some(changesFiles) && attempt(host, site, { command: ':', user: site.user }),
    checkStart !== undefined && attempt(host, site, { command: checkStart, user: start.user }),
  ]);
  if (denied) return [messages.cannotActAs(denied)];
  if (failure) return [messages.cannotStart(failure)];
  const server = planMessages.onServer({ server: site.name });
  return edit && isReadOnly ? [concatText`${server}: ${edit.text} ${incidentMessages.orUseSudo}`] : [];
}

async function askScript({ site, data }: Member, host: Host): Promise<readonly DisplayText[]> {
  const { start, previewStart } = supervisorFor(site);
  // Apache's script can print its command only with folders that an earlier step may have yet to create or correct.
  const isPrepared =
    site.pid !== undefined || (data.kind !== 'empty' && site.start?.failed.permissions === undefined);
  if (previewStart === undefined || !isPrepared) return [];
  const failure = await attempt(host, site, { command: previewStart, user: start.user });
  return failure ? [messages.cannotStart(failure)] : [];
}
