/** What the CLI or the console gives to a run on hosts. */
import { setMaxListeners } from 'node:events';
import type { HostOptions } from '#features/production/outage/hosts/host.ts';
import type { Protection } from '#features/production/outage/incident/admit-hosts.ts';
import type {
  RecoveryEnd,
  RecoveryEnvironment,
  RecoveryOperator,
} from '#features/production/outage/incident/recovery-environment.ts';
import type { DisplayText } from '#i18n/message.ts';

export interface SessionOperator extends RecoveryOperator {
  /** Asks before a container or pod is created. */
  allow(question: DisplayText): Promise<boolean>;
}

export interface Session
  extends Omit<
    RecoveryEnvironment,
    | 'hosts'
    | 'interruption'
    | 'collect'
    | 'examine'
    | 'examineCollections'
    | 'runMuster'
    | 'testCommit'
    | 'probeAccess'
    | 'readServedList'
    | 'judgeStarts'
  > {
  readonly operator: SessionOperator;
  /** The program and the arguments that run `muster`, and its additional environment. */
  readonly command: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  /** Plans without the backups that Muster has taken of these servers. */
  readonly ignoresBackups?: boolean;
  readonly protection?: Protection | undefined;
  /** The console charts and rehearses the data of every server, also if the plan needs less. */
  readonly needsAllData?: boolean;
  readonly isRehearsal?: boolean;
  readonly onProgress?: (text: DisplayText) => void;
}

/** `paused` is what remains paused or created on the platform. */
export type SessionEnd = RecoveryEnd & { readonly paused: readonly DisplayText[] };

export function showActivity({ incident, onProgress }: Session, activity: DisplayText): void {
  incident.progress.update({ activity });
  onProgress?.(activity);
}

export function showNotice({ incident, operator }: Session, text: DisplayText): void {
  operator.report(text);
  incident.progress.notify(text);
}

export function hostOptions(session: Session, sudo: boolean): HostOptions {
  const { incident, operator, signal } = session;
  setMaxListeners(0, signal);
  return {
    sudo,
    signal,
    allowHelper: (question) => operator.allow(question),
    memory: {
      get: (key) => incident.state.platform[key],
      set(key, value) {
        const { [key]: _replaced, ...others } = incident.state.platform;
        incident.update({ platform: value === undefined ? others : { ...others, [key]: value } });
      },
    },
    onCommand: (command, result) => incident.record('command', { command, ...result }),
    onProgress: (text) => showActivity(session, text),
    onNotice: (text) => showNotice(session, text),
    // The console shows notices as warnings, so the start of a trial server is reported as progress.
    onTrial(text) {
      operator.report(text);
      incident.progress.update({ activity: text }, text);
    },
  };
}
