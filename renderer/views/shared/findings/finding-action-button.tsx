/** The button for an action of a health finding. An action that takes several steps links to its screen. */
import { ArrowRight } from 'lucide-react';
import type { ComponentRepair } from '#api/faults/faults.ts';
import type { FindingAction } from '#api/findings/actions.ts';
import { unreachable } from '#base/assert.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { entryRoutes, type RecoveryMethodName, type Route, routeHash } from '#renderer/store/route.ts';
import { screens } from '#renderer/store/screens.ts';
import { Button } from '#renderer/ui/button.tsx';
import { CommandButton } from '../commands/command-button.tsx';
import { useOperate } from '../commands/use-operate.ts';
import { memberOperationKeys } from '../member-display/operation-titles.ts';

export const repairLabels = {
  links: 'recovery.repair.links',
  clientLinks: 'recovery.repair.clientLinks',
  disk: 'recovery.repair.disk',
  clock: 'recovery.repair.clock',
  configuration: 'recovery.repair.configuration',
  load: 'recovery.repair.load',
  removedMembers: 'recovery.repair.removedMembers',
} as const satisfies Record<ComponentRepair['component'], LabelKey>;

/** `onLeave` is called when the action opens a dialog or another screen. */
export function FindingActionButton(props: {
  readonly action: FindingAction;
  readonly onLeave?: () => void;
}) {
  const t = useTranslate();
  const operate = useOperate();
  const { action, onLeave } = props;
  switch (action.kind) {
    case 'start':
    case 'resume':
      return (
        <CommandButton name={`member.${action.kind}`} input={{ member: action.member }}>
          {t(memberOperationKeys[action.kind], { member: action.member })}
        </CommandButton>
      );
    case 'restart':
      return (
        <Button
          changes
          onClick={() => {
            onLeave?.();
            operate('restart', action.member);
          }}
        >
          {t(memberOperationKeys.restart, { member: action.member })}
        </Button>
      );
    case 'campaign':
      return (
        <CommandButton name="action.run" input={{ action: { kind: 'campaign', member: action.member } }}>
          {t(memberOperationKeys.campaign, { member: action.member })}
        </CommandButton>
      );
    case 'transfer':
      return (
        <CommandButton name="action.run" input={{ action: { kind: 'transfer', to: null } }}>
          {t('recovery.action.transfer')}
        </CommandButton>
      );
    case 'refreshClients':
      return (
        <CommandButton name="workload.refresh" input={{}}>
          {t('recovery.action.refreshClients')}
        </CommandButton>
      );
    case 'promote':
      return (
        <CommandButton name="change.start" input={{ change: { kind: 'promote', member: action.member } }}>
          {t('recovery.action.promote', { member: action.member })}
        </CommandButton>
      );
    case 'repair':
      return (
        <CommandButton name="component.repair" input={{ component: action.component, member: action.member }}>
          {t(repairLabels[action.component])}
        </CommandButton>
      );
    default: {
      const { route, label = screens[route.screen].label } = destinationOf(action);
      return (
        <a
          href={routeHash(route)}
          onClick={onLeave}
          className="inline-flex h-7 items-center gap-1 rounded-md border border-line bg-surface px-2.5 text-sm font-medium hover:border-line-strong hover:bg-hover"
        >
          {t(label)}
          <ArrowRight size="0.875rem" aria-hidden />
        </a>
      );
    }
  }
}

type DirectKind =
  | 'start'
  | 'resume'
  | 'restart'
  | 'campaign'
  | 'transfer'
  | 'refreshClients'
  | 'promote'
  | 'repair';

/** Without a label, the link shows the name of the screen. */
function destinationOf(action: Exclude<FindingAction, { readonly kind: DirectKind }>): {
  readonly route: Route;
  readonly label?: LabelKey;
} {
  const recovery = (method: RecoveryMethodName | null, member: number | null = null): Route => ({
    screen: 'recovery',
    method,
    member,
  });
  switch (action.kind) {
    case 'replace':
      return { route: recovery('members', action.member), label: 'recovery.action.replace' };
    case 'remove':
      return { route: recovery('members', action.member), label: 'recovery.action.membership' };
    case 'addVoter':
    case 'finishChange':
      return { route: recovery('members'), label: 'recovery.action.membership' };
    case 'resynchronize':
      return { route: recovery(null, action.member), label: 'recovery.action.directory' };
    case 'recover':
      return { route: recovery('force'), label: 'recovery.method.force' };
    case 'rebuild':
      return { route: recovery('rebuild'), label: 'recovery.method.rebuild' };
    case 'restoreBackup':
      return { route: entryRoutes.backups };
    case 'restoreZnodes':
      return {
        route: { ...entryRoutes.backups, restoring: { path: '/', before: null } },
        label: 'recovery.action.viewDeletions',
      };
    case 'enablePreVote':
      return { route: { screen: 'settings', section: 'ensemble', find: 'preVote' } };
    case 'viewLog':
      return { route: { screen: 'log', index: action.index, member: action.member } };
    case 'viewProcessLogs':
      return { route: { screen: 'logs', member: action.member } };
    case 'viewSessions':
      return { route: entryRoutes.clients };
    default:
      return unreachable(action);
  }
}
