/** The Chinese catalogue of all server messages. The console loads it on demand. */

import { keySuffixes } from './define-errors.ts';
import { type DisplayText, type MessageCatalogue, renderText } from './message.ts';
import { access } from './messages/access.zh.ts';
import { account } from './messages/account.zh.ts';
import { accountCauses } from './messages/account-causes.zh.ts';
import { advice } from './messages/advice.zh.ts';
import { api } from './messages/api.zh.ts';
import { application } from './messages/application.zh.ts';
import { applicationTest } from './messages/application-test.zh.ts';
import { autopilot } from './messages/autopilot.zh.ts';
import { backup } from './messages/backup.zh.ts';
import { base } from './messages/base.zh.ts';
import { bridge } from './messages/bridge.zh.ts';
import { bulkWrite } from './messages/bulk-write.zh.ts';
import { capability } from './messages/capability.zh.ts';
import { causes } from './messages/causes.zh.ts';
import { check } from './messages/check.zh.ts';
import { client } from './messages/client.zh.ts';
import { clientRecovery } from './messages/client-recovery.zh.ts';
import { collection, leftover } from './messages/collection.zh.ts';
import { condition } from './messages/condition.zh.ts';
import { container } from './messages/container.zh.ts';
import { copies } from './messages/copies.zh.ts';
import { dataRepair } from './messages/data-repair.zh.ts';
import { desktop } from './messages/desktop.zh.ts';
import { diagnosis, diagnosisRisk, diagnosisStep, diagnosisTitle } from './messages/diagnosis.zh.ts';
import { diagnosisReport } from './messages/diagnosis-report.zh.ts';
import { diskExperiment } from './messages/disk-experiment.zh.ts';
import { drill } from './messages/drill.zh.ts';
import { drills } from './messages/drills.zh.ts';
import { endReasons } from './messages/end-reasons.zh.ts';
import { endState } from './messages/end-state.zh.ts';
import { events } from './messages/events.zh.ts';
import { faultKinds } from './messages/fault-kinds.zh.ts';
import { faults } from './messages/faults.zh.ts';
import { fix } from './messages/fix.zh.ts';
import { gameDay } from './messages/game-day.zh.ts';
import { health } from './messages/health.zh.ts';
import { hosts } from './messages/hosts.zh.ts';
import { incident, incidentAction, incidentConsole } from './messages/incident.zh.ts';
import { inspect } from './messages/inspect.zh.ts';
import { java } from './messages/java.zh.ts';
import { jobs } from './messages/jobs.zh.ts';
import { kerberos } from './messages/kerberos.zh.ts';
import { logNote } from './messages/log-note.zh.ts';
import { lostWrites } from './messages/lost-writes.zh.ts';
import { member } from './messages/member.zh.ts';
import { membership } from './messages/membership.zh.ts';
import { membershipPlan } from './messages/membership-plan.zh.ts';
import { mistake } from './messages/mistake.zh.ts';
import { monitoring } from './messages/monitoring.zh.ts';
import { nextStart } from './messages/next-start.zh.ts';
import { nextStep } from './messages/next-step.zh.ts';
import { opening } from './messages/opening.zh.ts';
import { plan, planCheck } from './messages/plan.zh.ts';
import { recovery } from './messages/recovery.zh.ts';
import { rehearsal } from './messages/rehearsal.zh.ts';
import { remote } from './messages/remote.zh.ts';
import { remoteBackup } from './messages/remote-backup.zh.ts';
import { remoteTree } from './messages/remote-tree.zh.ts';
import { repair } from './messages/repair.zh.ts';
import { replica } from './messages/replica.zh.ts';
import { report } from './messages/report.zh.ts';
import { requests } from './messages/requests.zh.ts';
import { restart } from './messages/restart.zh.ts';
import { runner } from './messages/runner.zh.ts';
import { savedDrill } from './messages/saved-drill.zh.ts';
import { security } from './messages/security.zh.ts';
import { server } from './messages/server.zh.ts';
import { serverFiles } from './messages/server-files.zh.ts';
import { service } from './messages/service.zh.ts';
import { settings } from './messages/settings.zh.ts';
import { start } from './messages/start.zh.ts';
import { store } from './messages/store.zh.ts';
import { subtreeWarning } from './messages/subtree-warning.zh.ts';
import { supervisor } from './messages/supervisor.zh.ts';
import { terminal } from './messages/terminal.zh.ts';
import { terms } from './messages/terms.zh.ts';
import { timeline } from './messages/timeline.zh.ts';
import { treeFile } from './messages/tree-file.zh.ts';
import { treeHistory } from './messages/tree-history.zh.ts';
import { verdict } from './messages/verdict.zh.ts';
import { wal } from './messages/wal.zh.ts';
import { workload } from './messages/workload.zh.ts';
import { znodes } from './messages/znodes.zh.ts';
import { zookeeper } from './messages/zookeeper.zh.ts';
import { zookeeperData } from './messages/zookeeper-data.zh.ts';
import { zookeeperDrills } from './messages/zookeeper-drills.zh.ts';
import { zookeeperFaults } from './messages/zookeeper-faults.zh.ts';
import type { Template } from './template.ts';

type ErrorTexts = Partial<Record<keyof typeof keySuffixes, Template>>;

/** By the prefix of their keys. */
const areas: Record<string, Record<string, Template | ErrorTexts>> = {
  access,
  advice,
  api,
  application,
  applicationTest,
  autopilot,
  backup,
  bulkWrite,
  base,
  bridge,
  capability,
  causes,
  check,
  client,
  clientRecovery,
  collection,
  leftover,
  condition,
  container,
  copies,
  desktop,
  diagnosis,
  diagnosisRisk,
  diagnosisStep,
  diagnosisTitle,
  diagnosisReport,
  diskExperiment,
  drill,
  drills,
  account,
  accountCauses,
  faults,
  ...Object.fromEntries(Object.entries(faultKinds).map(([kind, texts]) => [`faultKinds.${kind}`, texts])),
  fix,
  gameDay,
  health,
  hosts,
  start,
  inspect,
  java,
  lostWrites,
  requests,
  jobs,
  timeline,
  opening,
  logNote,
  member,
  membership,
  monitoring,
  plan,
  planCheck,
  runner,
  dataRepair,
  incident,
  incidentAction,
  incidentConsole,
  restart,
  service,
  membershipPlan,
  verdict,
  security,
  nextStart,
  nextStep,
  recovery,
  rehearsal,
  remote,
  remoteBackup,
  remoteTree,
  repair,
  replica,
  report,
  endReasons,
  endState,
  mistake,
  server,
  serverFiles,
  settings,
  store,
  subtreeWarning,
  treeFile,
  savedDrill,
  treeHistory,
  kerberos,
  supervisor,
  terms,
  terminal,
  events,
  wal,
  workload,
  znodes,
  zookeeper,
  zookeeperFaults,
  zookeeperDrills,
  zookeeperData,
};

/** The templates of a message or an error, by message key. */
function templatesOf(key: string, entry: Template | ErrorTexts): (readonly [string, Template])[] {
  if (typeof entry === 'string' || 'other' in entry) return [[key, entry]];
  return (['what', 'meaning', 'todo'] as const).flatMap((field) => {
    const template = entry[field];
    return template === undefined ? [] : [[key + keySuffixes[field], template] as const];
  });
}

export const chineseCatalogue: MessageCatalogue = new Map(
  Object.entries(areas).flatMap(([area, entries]) =>
    Object.entries(entries).flatMap(([name, entry]) => templatesOf(`${area}.${name}`, entry)),
  ),
);

export function inChinese(text: DisplayText): string {
  return renderText(text, { catalogue: chineseCatalogue });
}

/** Both languages, in the form that drill files and reports store. */
export function bilingual(text: DisplayText): { readonly en: string; readonly zh: string } {
  return { en: String(text), zh: inChinese(text) };
}
