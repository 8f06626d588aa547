import {
  Camera,
  ChevronsUp,
  Crown,
  type LucideIcon,
  Megaphone,
  Pause,
  Play,
  Power,
  RefreshCw,
  RotateCcw,
  Skull,
  Split,
  StepForward,
  Trash2,
} from 'lucide-react';
import type { ActionPlan, ChangePlan } from '#api/ensemble/changes.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { Translate } from '#renderer/i18n/translate.ts';
import type { MemberOperation } from '#renderer/store/operation.ts';
import { conditionLabels, conditionOf } from '../shared/member-display/member-state.ts';

/** Membership changes have several steps and their own dialog. */
export type MemberChange = 'promote' | 'replace' | 'remove';
export type MemberAction = MemberOperation | MemberChange;

interface ActionRow {
  readonly action: MemberAction;
  readonly icon: LucideIcon;
  readonly label: `member.${MemberAction}`;
  readonly hint: `member.hint.${MemberAction}`;
  /** Process states in which the action is available. Null means any state. */
  readonly when: readonly MemberView['process']['kind'][] | null;
}

const up = ['up'] as const;
const running = ['starting', 'up', 'paused', 'stopping'] as const;

/** Grouped by menu section. */
export const memberActions: readonly (readonly ActionRow[])[] = [
  [
    {
      action: 'start',
      icon: Play,
      label: 'member.start',
      hint: 'member.hint.start',
      when: ['stopped', 'crashed'],
    },
    {
      action: 'resume',
      icon: StepForward,
      label: 'member.resume',
      hint: 'member.hint.resume',
      when: ['paused'],
    },
    { action: 'pause', icon: Pause, label: 'member.pause', hint: 'member.hint.pause', when: up },
    { action: 'restart', icon: RotateCcw, label: 'member.restart', hint: 'member.hint.restart', when: up },
    { action: 'stop', icon: Power, label: 'member.stop', hint: 'member.hint.stop', when: up },
    { action: 'kill', icon: Skull, label: 'member.kill', hint: 'member.hint.kill', when: running },
    {
      action: 'isolate',
      icon: Split,
      label: 'member.isolate',
      hint: 'member.hint.isolate',
      when: ['up', 'paused'],
    },
  ],
  [
    { action: 'transfer', icon: Crown, label: 'member.transfer', hint: 'member.hint.transfer', when: up },
    { action: 'campaign', icon: Megaphone, label: 'member.campaign', hint: 'member.hint.campaign', when: up },
    { action: 'snapshot', icon: Camera, label: 'member.snapshot', hint: 'member.hint.snapshot', when: up },
  ],
  [
    { action: 'promote', icon: ChevronsUp, label: 'member.promote', hint: 'member.hint.promote', when: null },
    { action: 'replace', icon: RefreshCw, label: 'member.replace', hint: 'member.hint.replace', when: null },
    { action: 'remove', icon: Trash2, label: 'member.remove', hint: 'member.hint.remove', when: null },
  ],
];

/** Dry-run results from the server. A plan is missing or null until it has loaded. */
export type Plans = Partial<Readonly<Record<MemberAction, Pick<ActionPlan | ChangePlan, 'refusals'> | null>>>;

/** Returns why the action is disabled without asking the server, or null if the server's plan decides. */
export function disabledReason(
  t: Translate,
  { action, when }: ActionRow,
  facts: {
    readonly member: MemberView;
    readonly ensemble: EnsembleView;
    readonly isDrill: boolean;
  },
): string | null {
  const { member, ensemble, isDrill } = facts;
  const { kind } = member.process;
  if (action === 'isolate' && isDrill) return t('refusal.drill');
  if (action === 'isolate' && ensemble.members.length === 1) return t('refusal.alone');
  if (action === 'start' && (member.membership === 'lost' || member.membership === 'creating'))
    return t('refusal.noDirectory');
  // A drill hides its pause, so the member appears to be up.
  if (action === 'resume' && isDrill && kind === 'up') return null;
  if (when !== null && !when.includes(kind))
    return t('refusal.state', {
      state: t(kind === 'up' ? 'process.up' : conditionLabels[conditionOf(member, null)]),
    });
  return null;
}
