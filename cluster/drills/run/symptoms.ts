/** The symptoms that several drills share. Their texts must be true of every drill that has the symptom. */
import type { Symptom } from '#api/drills/drills.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages as messages } from '#i18n/messages/drill.en.ts';
import { evaluateCheck } from '../evaluate-check.ts';
import { findingsForMember, votersOf } from '../members.ts';
import type { Observation } from '../observation.ts';

interface SymptomDescription {
  readonly alert: DisplayText;
  readonly reports: readonly DisplayText[];
  /** A suggestion that the debrief dismisses, so it must not resemble the solution of any of these drills. */
  readonly advice: DisplayText;
  /** Null if only the drill's own success checks can tell that the symptom is gone. */
  readonly isCleared: ((observation: Observation) => boolean) | null;
}

export const symptoms: Readonly<Record<Symptom, SymptomDescription>> = {
  serverDown: {
    alert: messages.serverDownAlert,
    reports: [messages.reportNoMetrics, messages.reportTolerance, messages.reportPipelineBlocked],
    advice: messages.adviceForceElection,
    isCleared: ({ ensemble }) =>
      votersOf(ensemble).every(
        ({ id, process }) =>
          process.kind === 'up' &&
          !findingsForMember(ensemble, id).some(({ kind }) => kind === 'memberUnresponsive'),
      ),
  },
  serverNotJoining: {
    alert: messages.serverNotJoiningAlert,
    reports: [messages.reportSeveralAttempts, messages.reportTolerance, messages.reportPipelineBlocked],
    advice: messages.adviceForceElection,
    isCleared: ({ ensemble: { health } }) => health.working === health.total,
  },
  slowWrites: {
    alert: messages.slowWritesAlert,
    reports: [messages.reportSlowJobs, messages.reportTimeouts, messages.reportGrowingQueue],
    advice: messages.adviceRestartAll,
    isCleared: (observation) =>
      acceptsWrites(observation) &&
      holds({ probe: 'slowdown', with: { over: '5s' }, tolerance: { max: 5 } }, observation) &&
      // The ratio alone would resolve the alert if the seconds before the fault were slow too.
      holds({ probe: 'latency', with: { over: '5s' }, tolerance: { max: 350 } }, observation) &&
      holds({ probe: 'findings', with: {}, tolerance: { excludes: 'overload' } }, observation) &&
      holds({ probe: 'errors', with: { over: '5s' }, tolerance: { max: 1 } }, observation),
  },
  clientsCannotConnect: {
    alert: messages.clientsCannotConnectAlert,
    reports: [messages.reportReconnecting, messages.reportNotReady, messages.reportConnectionErrors],
    advice: messages.adviceAddServer,
    isCleared: null,
  },
  noQuorum: {
    alert: messages.noQuorumAlert,
    reports: [messages.reportCannotRegister, messages.reportLocksFail, messages.reportEstimate],
    advice: messages.adviceClearData,
    isCleared: acceptsWrites,
  },
  wrongData: {
    alert: messages.wrongDataAlert,
    reports: [messages.reportUnexpectedValues, messages.reportNoConnectionErrors, messages.reportAudit],
    advice: messages.adviceRestartAll,
    isCleared: null,
  },
};

function acceptsWrites(observation: Observation): boolean {
  return holds({ probe: 'service', with: {}, tolerance: { min: 3 } }, observation);
}

function holds(check: Parameters<typeof evaluateCheck>[0], observation: Observation): boolean {
  return evaluateCheck(check, observation, new Map()).holds;
}
