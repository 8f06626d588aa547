/** What the runner needs from its caller: the hosts, a person who consents, and a journal. */

import type { Outcome } from '#api/errors.ts';
import type { IncidentPhase } from '#api/outage/incidents.ts';
import type { PlanPhase } from '#api/outage/repair-plan.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import type { CommandResult, Host } from '../hosts/host.ts';
import type { Action } from '../repair-plan/actions.ts';
import type { Member } from '../repair-plan/situation.ts';
import type { Phase } from './group-phases.ts';
import type { Credentials } from './member-client.ts';
import type { Attempt } from './problem.ts';

/** The person who decides. Each question resolves to false if there is nobody to ask. */
export interface Operator {
  /** `ticked`: the person has run it, so only its result is checked. */
  approve(phase: Pick<Phase, 'name' | 'text'>, commands: readonly string[]): Promise<boolean | 'ticked'>;
  /** Resolves to true once the person has done it. */
  request(texts: readonly DisplayText[]): Promise<boolean>;
  /** Shows a warning that does not end the run. */
  report?(text: DisplayText): void;
}

/** The part of an incident that the runner uses. */
interface Journal {
  readonly folder: string;
  readonly collections: readonly string[];
  readonly state: { readonly earlier: Record<string, string> };
  readonly progress: {
    setPhase(name: PlanPhase, state: IncidentPhase['state']): void;
    beginStep(text: DisplayText): void;
    addOutput(text: string): void;
    update(changes: { readonly activity: DisplayText | null }): void;
  };
  update(changes: Journal['state']): void;
  record(event: 'decision' | 'step', details: object): void;
  keepEvidence(): void;
  nextCollection(): { readonly folder: string; readonly earlier: readonly string[] };
}

export type OnDone = (action: Action, how?: { readonly isByHand: boolean }) => void;

export interface RunnerEnvironment extends Credentials {
  readonly hosts: readonly Host[];
  readonly incident: Journal;
  readonly operator: Operator;
  readonly signal: AbortSignal;
  /** Runs in the incident's folder, with these additional environment variables. */
  readonly runMuster: (
    words: readonly string[],
    variables?: Credentials['variables'],
  ) => Promise<CommandResult>;
  readonly examineCollections: (folder: string) => Outcome<Examination>;
  /** The caller has just passed `checkStarts` for these actions. */
  readonly areStartsChecked?: boolean;
  /** The servers that were serving before the steps. A wait ends early if they all stop unexpectedly. */
  readonly witnesses?: readonly Member[];
  /** A problem keeps that server from being stopped. */
  readonly beforeStop?: (member: Member) => Attempt;
  /** This function is called for each action that has succeeded, or that a person has marked as done. */
  readonly onDone?: OnDone;
  readonly onProgress?: (text: DisplayText) => void;
}
