/** What a plan does, before it is put into words and commands. */
import type { IndexRange } from '#api/history/log.ts';
import type { PlanChoice, RepairPlan } from '#api/outage/repair-plan.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Fault, Member, OtherHistory, Recovery } from './situation.ts';

export type MemberAction =
  | 'saveTree'
  | 'snapshot'
  | 'stop'
  | 'copy'
  | 'setAside'
  | 'purge'
  | 'checkSpace'
  | 'writeEpochs'
  | 'writeMyid'
  | 'writeServerList'
  | 'swapFolders'
  | 'moveFiles'
  | 'clear'
  | 'start'
  | 'wait';

export type Action =
  | { readonly kind: MemberAction; readonly member: Member }
  | { readonly kind: 'advice'; readonly member: Member | undefined; readonly fault: Fault }
  | { readonly kind: 'recover' | 'export'; readonly member?: undefined; readonly recovery: Recovery }
  | {
      readonly kind: 'transfer' | 'install' | 'import';
      readonly member: Member;
      readonly recovery: Recovery;
    };

/** What a repair gives up, or may give up. It has no actions until a person has confirmed `id`. */
export interface Loss {
  readonly id: string;
  readonly texts: readonly DisplayText[];
  readonly ranges: readonly IndexRange[];
  /** What a person can do to avoid the loss. */
  readonly remedy?: DisplayText | undefined;
  /** The ids under which later plans would ask for the same decision. */
  readonly covers?: readonly string[];
  /** The histories that are imported once it is accepted, by this plan or by the one after its stop. */
  readonly imports?: readonly OtherHistory[] | undefined;
}

/** Unless only clients are concerned, the actions are followed by a collection and another diagnosis. */
export interface Repair {
  readonly kind: RepairPlan['kind'];
  readonly reasons: readonly DisplayText[];
  readonly actions: readonly Action[];
  readonly loss?: Loss | undefined;
  /** The ways to continue, of which `loss` is the first or the confirmed one. */
  readonly choices?: readonly PlanChoice[];
  /** The actions stop every server. */
  readonly stopsAll?: true;
  /** The actions that the next plan is expected to have, if this one leaves a serving server stopped. */
  readonly later?: readonly Action[];
  /** Why a person must confirm the server list, although no action changes it. */
  readonly listDoubt?: DisplayText | undefined;
  /** The history that Muster recommends, if a person must name one. */
  readonly survivor?: string;
  /** The servers that Muster recommends to leave out. */
  readonly without?: readonly number[];
}

export const act = (kind: MemberAction, members: readonly Member[]): readonly Action[] =>
  members.map((member) => ({ kind, member }));

export const recoveredFolder = ({ plan }: Recovery): string => `recovered-${plan.epoch}-${plan.id}`;
