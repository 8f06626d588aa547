/** Combines the Simplified Chinese UI messages of all areas. */

import { zh as backups } from './messages/backups.zh.ts';
import { zh as clients } from './messages/clients.zh.ts';
import { zh as connect } from './messages/connect.zh.ts';
import { zh as connections } from './messages/connections.zh.ts';
import { zh as copies } from './messages/copies.zh.ts';
import { zh as course } from './messages/course.zh.ts';
import { zh as decision } from './messages/decision.zh.ts';
import { zh as diagnose } from './messages/diagnose.zh.ts';
import { zh as drillPanel } from './messages/drill-panel.zh.ts';
import { zh as drills } from './messages/drills.zh.ts';
import { zh as ensembles } from './messages/ensembles.zh.ts';
import { zh as events } from './messages/events.zh.ts';
import { zh as experiments } from './messages/experiments.zh.ts';
import { zh as faults } from './messages/faults.zh.ts';
import { zh as frame } from './messages/frame.zh.ts';
import { zh as health } from './messages/health.zh.ts';
import { zh as incident } from './messages/incident.zh.ts';
import { zh as log } from './messages/log.zh.ts';
import { zh as metrics } from './messages/metrics.zh.ts';
import { zh as overview } from './messages/overview.zh.ts';
import { zh as palette } from './messages/palette.zh.ts';
import { zh as paxosTerms } from './messages/paxos-terms.zh.ts';
import { zh as practice } from './messages/practice.zh.ts';
import { zh as processLogs } from './messages/process-logs.zh.ts';
import { zh as recovery } from './messages/recovery.zh.ts';
import { zh as recoverySteps } from './messages/recovery-steps.zh.ts';
import { zh as remoteTree } from './messages/remote-tree.zh.ts';
import { zh as replay } from './messages/replay.zh.ts';
import { zh as restore } from './messages/restore.zh.ts';
import { zh as runbook } from './messages/runbook.zh.ts';
import { zh as sessions } from './messages/sessions.zh.ts';
import { zh as settings } from './messages/settings.zh.ts';
import { zh as znodeAccess } from './messages/znode-access.zh.ts';
import { zh as znodeHistory } from './messages/znode-history.zh.ts';
import { zh as znodeTree } from './messages/znode-tree.zh.ts';
import { zh as znodeValue } from './messages/znode-value.zh.ts';
import { zh as znodes } from './messages/znodes.zh.ts';
import { zh as zookeeperConsole } from './messages/zookeeper-console.zh.ts';
import { zh as zookeeperData } from './messages/zookeeper-data.zh.ts';
import { zh as zookeeperTerms } from './messages/zookeeper-terms.zh.ts';

export const zh = {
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
