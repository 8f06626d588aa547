/** A member's action menu. Disruptive actions open a confirmation dialog. */

import { ChevronDown, ChevronUp, Copy, FolderCog, FolderOpen, Rows3, ScrollText } from 'lucide-react';
import { type ReactElement, useRef, useState } from 'react';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectQuery } from '#renderer/store/queries.ts';
import { selectEngine, selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Menu, MenuHeading, MenuItem, MenuSeparator } from '#renderer/ui/menu.tsx';
import { isSupported } from '../shared/capabilities/operation-capabilities.ts';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useCanPause } from '../shared/context/host-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { adminPortOf } from '../shared/member-display/member-state.ts';
import { type ConfirmedOperation, needsMemberConfirmation } from './confirmed-operation.ts';
import { LazyChangeDialog, LazyConfirmOperation } from './lazy-dialogs.tsx';
import {
  disabledReason,
  type MemberAction,
  type MemberChange,
  memberActions,
  type Plans,
} from './member-actions.ts';

type OpenDialog =
  | { readonly kind: 'operation'; readonly operation: ConfirmedOperation }
  | { readonly kind: 'change'; readonly change: MemberChange };

export function MemberMenu(props: { readonly member: MemberView; readonly trigger: ReactElement }) {
  const t = useTranslate();
  const { operateMember } = useOperations();
  const trigger = useRef<HTMLButtonElement>(null);
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const { member } = props;
  const close = () => setDialog(null);

  function handleAction(action: MemberAction): void {
    if (action === 'promote' || action === 'replace' || action === 'remove')
      setDialog({ kind: 'change', change: action });
    else if (needsMemberConfirmation(action)) setDialog({ kind: 'operation', operation: action });
    else operateMember(action, member.id);
  }

  return (
    <>
      <Menu trigger={props.trigger} triggerRef={trigger} align="center">
        <MenuHeading>{t('common.member', { id: member.id })}</MenuHeading>
        <Items member={member} onChoose={handleAction} />
      </Menu>
      {dialog?.kind === 'operation' && (
        <LazyConfirmOperation
          operation={dialog.operation}
          member={member}
          returnTo={trigger}
          onClose={close}
        />
      )}
      {dialog?.kind === 'change' && (
        <LazyChangeDialog
          change={{ kind: dialog.change, member: member.id }}
          returnTo={trigger}
          onClose={close}
        />
      )}
    </>
  );
}

interface ItemsProps {
  readonly member: MemberView;
  readonly onChoose: (action: MemberAction) => void;
}

/** Mounted only while the menu is open. It begins with what the process can do now. */
function Items(props: ItemsProps) {
  const t = useTranslate();
  const [isExpanded, setExpanded] = useState(false);
  const isShort = !isExpanded;
  const Chevron = isShort ? ChevronDown : ChevronUp;
  return (
    <>
      <Actions {...props} isShort={isShort} />
      <MenuSeparator />
      {!isShort && <MemberLinks member={props.member} />}
      <MenuItem
        keepsOpen
        icon={<Chevron size="0.875rem" />}
        label={t(isShort ? 'member.moreActions' : 'member.fewerActions')}
        onSelect={() => setExpanded(isShort)}
      />
    </>
  );
}

function Actions(props: ItemsProps & { readonly isShort: boolean }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { member } = props;
  const ensemble = useSelect(selectEnsemble);
  const canPause = useCanPause();
  const plans = usePlans(member.id);
  const isDrill = useSelect(({ queries }) => {
    const faults = selectQuery(queries, 'fault.list', {});
    return faults.kind === 'failed' && faults.failure.code === 'refused';
  });
  if (ensemble === null) return null;
  const [processActions = []] = memberActions;
  const groups = props.isShort
    ? [processActions.filter(({ when }) => when?.includes(member.process.kind))]
    : memberActions.filter(([first]) => isSupported(ensemble.engine, first?.action));
  return groups.map((group, index) => (
    <div key={group[0]?.action}>
      {index > 0 && <MenuSeparator />}

      {group.map((row) => {
        const { action, icon: Icon, label, hint } = row;
        const refusal =
          action === 'pause' && !canPause
            ? t('common.unsupported')
            : disabledReason(t, row, { member, ensemble, isDrill });
        const rejection = refusal === null ? plans[action]?.refusals[0] : undefined;
        return (
          <MenuItem
            key={action}
            changes
            icon={<Icon size="0.875rem" />}
            label={t(label)}
            hint={refusal ?? t(hint)}
            unavailable={rejection === undefined ? null : localize(rejection.what)}
            disabled={refusal !== null}
            {...(action === 'kill' || action === 'remove' ? { tone: 'danger' } : {})}
            onSelect={() => props.onChoose(action)}
          />
        );
      })}
    </div>
  ));
}

function usePlans(member: number): Plans {
  const transfer = useQuery('action.plan', { action: { kind: 'transfer', to: member } });
  const campaign = useQuery('action.plan', { action: { kind: 'campaign', member } });
  const promote = useQuery('change.plan', { change: { kind: 'promote', member } });
  const replace = useQuery('change.plan', { change: { kind: 'replace', member } });
  const remove = useQuery('change.plan', { change: { kind: 'remove', member } });
  return {
    transfer: transfer.query.last?.value ?? null,
    campaign: campaign.query.last?.value ?? null,
    promote: promote.query.last?.value ?? null,
    replace: replace.query.last?.value ?? null,
    remove: remove.query.last?.value ?? null,
  };
}

function MemberLinks({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const { navigate, copyText, openFolder } = useOperations();
  const { id, clientPort, dataFolder } = member;
  const adminPort = adminPortOf(useSelect(selectEngine), member);
  const hasServerFiles = useUnavailableReason('serverFiles') === null;
  const tlsPort = member.report?.tlsPort ?? null;
  const copies = [
    { label: t('member.copyAddress'), text: `127.0.0.1:${clientPort}` },
    ...(tlsPort === null ? [] : [{ label: t('member.copyTlsAddress'), text: `127.0.0.1:${tlsPort}` }]),
    ...(adminPort === null
      ? []
      : [{ label: t('member.copyAdminAddress'), text: `http://127.0.0.1:${adminPort}/commands` }]),
    { label: t('member.copyFolder'), text: dataFolder },
  ];
  return (
    <>
      <MenuItem
        icon={<ScrollText size="0.875rem" />}
        label={t('member.openProcessLog')}
        onSelect={() => navigate({ screen: 'logs', member: id })}
      />
      <MenuItem
        icon={<Rows3 size="0.875rem" />}
        label={t('member.openLog')}
        onSelect={() => navigate({ screen: 'log', index: null, member: id })}
      />
      {hasServerFiles && (
        <MenuItem
          icon={<FolderCog size="0.875rem" />}
          label={t('serverFiles.open')}
          onSelect={() => navigate({ screen: 'recovery', method: null, member: id })}
        />
      )}
      {openFolder !== null && (
        <MenuItem
          icon={<FolderOpen size="0.875rem" />}
          label={t('member.openFolder')}
          onSelect={() => void openFolder(id)}
        />
      )}
      {copies.map(({ label, text }) => (
        <MenuItem
          key={label}
          icon={<Copy size="0.875rem" />}
          label={label}
          hint={text.length > 34 ? `…${text.slice(-33)}` : text}
          onSelect={() => void copyText(text)}
        />
      ))}
    </>
  );
}
