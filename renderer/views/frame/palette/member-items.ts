/** Palette items for members and ensemble-wide actions. */
import { CircleDot, DatabaseBackup, HeartPulse, Rows3, ScrollText, Zap } from 'lucide-react';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { MemberOperation } from '#renderer/store/operation.ts';
import {
  cutPairs,
  selectEngine,
  selectEnsemble,
  selectMembers,
  selectNow,
} from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { isSupported } from '../../shared/capabilities/operation-capabilities.ts';
import { useOperate } from '../../shared/commands/use-operate.ts';
import { useCanPause } from '../../shared/context/host-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { conditionLabels, conditionOf } from '../../shared/member-display/member-state.ts';
import { memberOperationKeys } from '../../shared/member-display/operation-titles.ts';
import type { PaletteItem } from './palette-item.ts';

type ProcessKind = MemberView['process']['kind'];

/** Process states in which each operation is offered. Mirrors the member menu. */
const operationStates: readonly (readonly [MemberOperation, readonly ProcessKind[]])[] = [
  ['start', ['stopped', 'crashed']],
  ['resume', ['paused']],
  ['restart', ['up']],
  ['stop', ['up']],
  ['kill', ['starting', 'up', 'paused', 'stopping']],
  ['pause', ['up']],
  ['transfer', ['up']],
  ['snapshot', ['up']],
  ['isolate', ['up', 'paused']],
  ['replace', ['starting', 'up', 'paused', 'stopping', 'stopped', 'crashed']],
];

export function useMemberItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { navigate } = useOperations();
  const operate = useOperate();
  const blocked = useBlocked();
  const canPause = useCanPause();
  const engine = useSelect(selectEngine);
  const members = useSelect(selectMembers);
  const leader = useSelect((state) => selectEnsemble(state)?.leader ?? null);
  const nowMs = useSelect(selectNow);

  return members.flatMap((member): readonly PaletteItem[] => {
    const { id, process } = member;
    const available = operationStates.filter(
      ([operation, states]) =>
        isSupported(engine, operation) &&
        states.includes(process.kind) &&
        !(operation === 'transfer' && leader === id),
    );
    return [
      {
        id: `member ${id}`,
        group: 'palette.group.members',
        icon: CircleDot,
        label: t('common.member', { id }),
        hint: t(conditionLabels[conditionOf(member, nowMs)]),
        run: () => navigate({ screen: 'overview', member: id }),
      },
      {
        id: `process log of member ${id}`,
        group: 'palette.group.members',
        icon: ScrollText,
        label: t('palette.processLogOf', { member: id }),
        run: () => navigate({ screen: 'logs', member: id }),
      },
      {
        id: `log of member ${id}`,
        group: 'palette.group.members',
        icon: Rows3,
        label: t('palette.logOf', { member: id }),
        run: () => navigate({ screen: 'log', index: null, member: id }),
      },
      ...available.map(
        ([operation]): PaletteItem => ({
          id: `${operation} member ${id}`,
          group: 'palette.group.commands',
          icon: Zap,
          label: t(memberOperationKeys[operation], { member: id }),
          // The role lets a query such as "kill leader" find the member.
          hint: t(conditionLabels[conditionOf(member, nowMs)]),
          blocked: operation === 'pause' && !canPause ? t('common.unsupported') : blocked,
          run: () => operate(operation, id),
        }),
      ),
    ];
  });
}

export function useEnsembleItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { heal, takeBackup } = useOperations();
  const blocked = useBlocked();
  const cuts = useSelect((state) => cutPairs(selectMembers(state)));
  return [
    {
      id: 'heal everything',
      group: 'palette.group.commands',
      icon: HeartPulse,
      label: t('broken.heal'),
      ...(cuts === 0 ? {} : { hint: t('broken.cuts', { count: cuts }) }),
      blocked,
      run: heal,
    },
    {
      id: 'take a backup',
      group: 'palette.group.commands',
      icon: DatabaseBackup,
      label: t('notice.backup'),
      blocked,
      run: takeBackup,
    },
  ];
}
