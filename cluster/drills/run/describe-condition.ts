/** Describes a success check, with its variables resolved, in plain language: exactly, or without its repair. */

import { type DisplayText, termText } from '#i18n/message.ts';
import { applicationMessages } from '#i18n/messages/application.en.ts';
import { conditionMessages } from '#i18n/messages/condition.en.ts';
import { zookeeperDrillsMessages } from '#i18n/messages/zookeeper-drills.en.ts';
import type { Check } from '../drill-steps.ts';
import { formatCheck } from '../evaluate-check.ts';

type Params = { readonly member: string; readonly path: string; readonly value: string };

/** Keyed by probe and expected value, or by probe and comparison. */
const descriptions: Readonly<Record<string, DisplayText | ((params: Params) => DisplayText)>> = {
  'health = healthy': conditionMessages.healthy,
  'healthyVoters =': conditionMessages.working,
  'service min': conditionMessages.service,
  'digests = equal': conditionMessages.sameData,
  'incarnation = kept': conditionMessages.dataKept,
  'incarnation = new': conditionMessages.replaced,
  'memberHealthy = true': conditionMessages.caughtUp,
  'memberHealthy = false': conditionMessages.notServing,
  'process = up': conditionMessages.running,
  'applying = true': conditionMessages.applying,
  'transactionLogs min 1': zookeeperDrillsMessages.hasLog,
  'disk = ok': conditionMessages.writable,
  'settingsApplied = true': conditionMessages.settingsApplied,
  'silentLinks max 0': conditionMessages.linksUp,
  'faults = 0': conditionMessages.causeRepaired,
  'findings excludes': ({ value }) => conditionMessages.findingCleared({ value: termText(value) }),
  'latency max': conditionMessages.latency,
  'slowdown max': conditionMessages.slowdown,
  'writeGap max': conditionMessages.writeGap,
  'termAge min': conditionMessages.stableTerm,
  'clients min': conditionMessages.clients,
  'voters min,max': conditionMessages.voterCount,
  'voters excludes': conditionMessages.notVoter,
  'serverList = current': conditionMessages.serverList,
  'znode =': conditionMessages.znodeValue,
  'restarted = true': conditionMessages.restarted,
  'applicationReady = true': applicationMessages.allReady,
  'subtree = same': conditionMessages.subtreeRestored,
};

/** What the service is like once a check passes, for the probes whose arguments would name the repair or the cause. */
const outcomes: Readonly<Record<string, DisplayText>> = {
  znode: conditionMessages.dataCorrect,
  subtree: conditionMessages.dataCorrect,
  incarnation: conditionMessages.dataDurable,
  transactionLogs: conditionMessages.dataDurable,
  memberHealthy: conditionMessages.membersWork,
  process: conditionMessages.membersWork,
  applying: conditionMessages.membersWork,
  disk: conditionMessages.membersWork,
  silentLinks: conditionMessages.causeRepaired,
  faults: conditionMessages.causeRepaired,
  findings: conditionMessages.causeRepaired,
  clockOffset: conditionMessages.causeRepaired,
  setting: conditionMessages.causeRepaired,
  voters: conditionMessages.membershipIntended,
  membership: conditionMessages.membershipIntended,
  serverList: conditionMessages.clientsConnect,
  sessions: conditionMessages.clientsConnect,
  restarted: conditionMessages.restartsComplete,
};

/** For the operator of a run, who must not be told the repair. */
export function describeOutcome(check: Check): DisplayText {
  return outcomes[check.probe] ?? describeCondition(check);
}

/** Falls back to the syntax of drill files. */
export function describeCondition(check: Check): DisplayText {
  const { probe, tolerance, with: args } = check;
  const comparisons = Object.entries(
    typeof tolerance === 'object' && tolerance !== null ? tolerance : { '=': tolerance },
  );
  const values = [...new Set(comparisons.map(([, value]) => String(value)))];
  const [value = ''] = values;
  const key = `${probe} ${comparisons.map(([name]) => name).join()}`;
  const description =
    values.length === 1 ? (descriptions[`${key} ${value}`] ?? descriptions[key]) : undefined;
  if (typeof description !== 'function') return description ?? formatCheck(check);
  return description({ member: String(args['member']), path: String(args['path']), value });
}
