/** Records what a person does without a run: ticks, decisions and added files. Each function needs the incident's lock. */
import { existsSync, mkdirSync, readdirSync, renameSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import type { CommandInput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { UploadTarget } from '#api/outage/diagnosis-upload.ts';
import { letters } from '#base/letters.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { joinText } from '#i18n/message.ts';
import { incidentErrors, incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import type { Incident } from './incident-folder.ts';
import type { IncidentTask } from './jobs.ts';

/** The job that must follow, if any. */
export type NextTask = Result<IncidentTask | null, ApiError>;

const diagnose = ({ progress }: Incident, collection: string, backups: string[] = []): NextTask =>
  ok({ kind: 'files', collection, backups, ending: progress.value.ending });
const latestOf = ({ progress }: Incident) => progress.value.latest ?? 'files';

/** The next evidence shows the servers after the current plan. */
export function leavePlan(incident: Incident): void {
  const { planned, choices, appliedSurvivor, earlier } = incident.state;
  const phases = incident.progress.value.plan?.phases.filter(({ name }) => name !== 'verify') ?? [];
  const isDone =
    phases.length > 0 && phases.every(({ state }) => ['ticked', 'done', 'shared'].includes(state));
  // A person can also change the servers without a tick, so the first data is always kept.
  if (Object.keys(earlier).every((key) => key.startsWith('backups'))) incident.keepEvidence();
  incident.update({
    previous: isDone ? planned?.id : undefined,
    appliedSurvivor: (isDone ? planned?.survivor : null) ?? appliedSurvivor,
    choices: { ...choices, stopped: undefined },
  });
}

export function tick(incident: Incident, { phase, isDone }: CommandInput<'incident.tick'>): NextTask {
  const { folder, progress } = incident;
  const found = progress.value.plan?.phases.find(({ name }) => name === phase);
  if (found === undefined || found.state === 'done' || found.state === 'shared')
    return fail(incidentErrors.outdated());
  if (phase === 'verify' && isDone) {
    const collection = found.steps.flatMap(
      ({ command }) => /mkdir (evidence-\d+)/.exec(command ?? '')?.[1] ?? [],
    )[0];
    if (collection === undefined || !existsSync(join(folder, collection)))
      return fail(incidentErrors.notCollected({ folder }));
    incident.keepEvidence();
    return diagnose(incident, collection);
  }
  incident.keepEvidence();
  incident.record('decision', { phase, isTicked: isDone });
  progress.setPhase(phase, isDone ? 'ticked' : 'pending');
  if (isDone)
    for (const { action, member } of found.steps) progress.recordStep(action, ({ id }) => id === member);
  else progress.update({ servers: progress.value.servers.map((it) => ({ ...it, lastState: 'unknown' })) });
  return ok(null);
}

export function recordDecision(
  incident: Incident,
  { choices, confirm }: CommandInput<'incident.decide'>,
): NextTask {
  const { state, progress } = incident;
  const { plan } = progress.value;
  const choice = plan?.choices?.find(({ id }) => id === confirm);
  if (confirm !== null && confirm !== plan?.confirm && choice === undefined)
    return fail(incidentErrors.outdated());
  const { survivor, without = [] } = choices;
  const isNewSurvivor =
    survivor !== undefined && (survivor !== state.choices.survivor || plan?.needsHistory === true);
  if (confirm !== null)
    progress.update({}, messages.lossAccepted({ summary: choice?.text ?? joinText(plan?.loss ?? [], ' ') }));
  if (isNewSurvivor) progress.update({}, messages.historyChosen({ history: survivor }));
  if (without.length > 0 && String(without) !== String(state.choices.without))
    progress.update({}, messages.savedWithout({ ids: without.join(', ') }));
  incident.record('decision', { choices, confirm });
  incident.update({
    choices,
    confirmed: [...state.confirmed, ...(confirm === null ? [] : [confirm])],
    appliedSurvivor: isNewSurvivor ? null : state.appliedSurvivor,
  });
  return diagnose(incident, latestOf(incident));
}

/** Every server has a `zookeeper.log`, so a name that is taken goes into `set-b`, `set-c` and so on. */
function moveInto(parent: string, source: string): string {
  let folder = parent;
  for (let set = 1; existsSync(join(folder, basename(source))); set += 1)
    folder = join(parent, `set-${letters(set)}`);
  mkdirSync(folder, { recursive: true });
  renameSync(source, join(folder, basename(source)));
  return join(folder, basename(source));
}

function hasContent(path: string): boolean {
  const stats = statSync(path);
  return stats.isDirectory()
    ? readdirSync(path).some((name) => hasContent(join(path, name)))
    : stats.size > 0;
}

export function addFiles(incident: Incident, source: string, role: UploadTarget['role']): NextTask {
  if (incident.progress.value.latest !== null && !hasContent(source))
    return fail(incidentErrors.emptyFiles());
  if (role === 'next') incident.keepEvidence();
  const collection = role === 'next' ? basename(incident.nextCollection().folder) : latestOf(incident);
  const parent = join(incident.folder, role === 'backup' ? 'backups' : collection);
  const paths = readdirSync(source).map((name) =>
    relative(incident.folder, moveInto(parent, join(source, name))),
  );
  return diagnose(incident, collection, role === 'backup' ? paths : []);
}
