/** Combines the English UI messages of all areas. */

import { en as backups } from './messages/backups.en.ts';
import { en as clients } from './messages/clients.en.ts';
import { en as connect } from './messages/connect.en.ts';
import { en as connections } from './messages/connections.en.ts';
import { en as copies } from './messages/copies.en.ts';
import { en as course } from './messages/course.en.ts';
import { en as decision } from './messages/decision.en.ts';
import { en as diagnose } from './messages/diagnose.en.ts';
import { en as drillPanel } from './messages/drill-panel.en.ts';
import { en as drills } from './messages/drills.en.ts';
import { en as ensembles } from './messages/ensembles.en.ts';
import { en as events } from './messages/events.en.ts';
import { en as experiments } from './messages/experiments.en.ts';
import { en as faults } from './messages/faults.en.ts';
import { en as frame } from './messages/frame.en.ts';
import { en as health } from './messages/health.en.ts';
import { en as incident } from './messages/incident.en.ts';
import { en as log } from './messages/log.en.ts';
import { en as metrics } from './messages/metrics.en.ts';
import { en as overview } from './messages/overview.en.ts';
import { en as palette } from './messages/palette.en.ts';
import { en as paxosTerms } from './messages/paxos-terms.en.ts';
import { en as practice } from './messages/practice.en.ts';
import { en as processLogs } from './messages/process-logs.en.ts';
import { en as recovery } from './messages/recovery.en.ts';
import { en as recoverySteps } from './messages/recovery-steps.en.ts';
import { en as remoteTree } from './messages/remote-tree.en.ts';
import { en as replay } from './messages/replay.en.ts';
import { en as restore } from './messages/restore.en.ts';
import { en as runbook } from './messages/runbook.en.ts';
import { en as sessions } from './messages/sessions.en.ts';
import { en as settings } from './messages/settings.en.ts';
import { en as znodeAccess } from './messages/znode-access.en.ts';
import { en as znodeHistory } from './messages/znode-history.en.ts';
import { en as znodeTree } from './messages/znode-tree.en.ts';
import { en as znodeValue } from './messages/znode-value.en.ts';
import { en as znodes } from './messages/znodes.en.ts';
import { en as zookeeperConsole } from './messages/zookeeper-console.en.ts';
import { en as zookeeperData } from './messages/zookeeper-data.en.ts';
import { en as zookeeperTerms } from './messages/zookeeper-terms.en.ts';

export const en = {
  ...backups,
  ...drillPanel,
  ...clients,
  ...connect,
  ...connections,
  ...copies,
  ...course,
  ...decision,
  ...incident,
  ...recoverySteps,
  ...remoteTree,
  ...diagnose,
  ...drills,
  ...ensembles,
  ...experiments,
  ...faults,
  ...frame,
  ...health,
  ...log,
  ...metrics,
  ...overview,
  ...palette,
  ...practice,
  ...processLogs,
  ...recovery,
  ...runbook,
  ...replay,
  ...restore,
  ...sessions,
  ...settings,
  ...events,
  ...znodeAccess,
  ...znodeHistory,
  ...znodeValue,
  ...znodeTree,
  ...znodes,
  ...zookeeperConsole,
  ...zookeeperData,
  ...zookeeperTerms,
  ...paxosTerms,
} as const;
