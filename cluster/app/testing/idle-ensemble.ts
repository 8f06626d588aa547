/** Fixtures for an idle single-member ensemble. */
import type { EnsembleChange } from '#api/ensemble/changes.ts';
import type { EnsembleView, MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import { defaultSettings, redactSettings } from '#api/ensemble/settings.ts';
import type { LogEntryView } from '#api/history/log.ts';
import { defaultReport } from '#control/supervisor/testing/default-report.js';

export const emptyReport: MemberReport = {
  ...defaultReport,
  role: 'leader',
  term: 1,
  last: 0,
  persisted: 0,
  commit: 0,
  applied: 0,
  zxid: '0',
  digest: '0',
  znodes: 0,
  wallMs: 0,
  memoryBytes: 0,
  uptimeMs: 0,
  membership: { voters: [{ id: 1, incarnation: '1' }], outgoing: [], learners: [], removed: [] },
  logBytes: 0,
};

export const emptyMember: MemberView = {
  id: 1,
  clientPort: 2181,
  peerPort: 2281,
  adminPort: 0,
  dataFolder: '/data/1',
  logFile: '/data/1/member.log',
  membership: 'voter',
  process: { kind: 'up', pid: 1 },
  blocked: { to: [], from: [] },
  report: emptyReport,
  reportedAtMs: 0,
};

export const emptyEntry: LogEntryView = {
  index: 1,
  term: 1,
  kind: 'noop',
  operation: 'noop',
  session: null,
  path: null,
  parts: null,
  zxid: null,
  sizeBytes: 0,
  membership: null,
  mode: null,
  version: null,
  timeMs: null,
  origin: null,
  result: null,
};

export const emptyView: EnsembleView = {
  name: 'stand-in',
  engine: 'raft',
  connect: '127.0.0.1:2181',
  leader: 1,
  term: 1,
  health: { level: 'healthy', working: 1, total: 1, tolerance: 0, sinceMs: 0, reasons: [] },
  settings: redactSettings(defaultSettings),
  members: [emptyMember],
  change: null,
  autopilot: { policies: [], needsPerson: [] },
};

export const emptyChange: EnsembleChange = {
  id: 'change-1',
  kind: 'replace',
  member: 1,
  state: 'running',
  step: 'archive',
  progress: null,
  cut: null,
  error: null,
  startedAtMs: 0,
  by: 'operator',
  archive: null,
};
