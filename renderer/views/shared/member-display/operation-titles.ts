/** Localized titles of operations. */
import { unreachable } from '#base/assert.ts';
import type { Translate } from '#renderer/i18n/translate.ts';
import type { MemberOperation, Operation } from '#renderer/store/operation.ts';

export function formatOperationTitle(t: Translate, operation: Operation): string {
  switch (operation.kind) {
    case 'member':
      return t(memberOperationKeys[operation.operation], { member: operation.member });
    case 'heal':
      return t('notice.heal');
    case 'backup':
      return t('notice.backup');
    case 'drill':
      return t(drillActionKeys[operation.action]);
    case 'preferences':
      return t('notice.preferences');
    case 'storedData':
      return t('notice.storedData');
    case 'settings':
      return t('notice.settings');
    case 'znode.create':
      return t('notice.create', { path: operation.path });
    case 'znode.set':
      return t('notice.set', { path: operation.path });
    case 'znode.setAcl':
      return t('writes.acl', { path: operation.path });
    case 'znode.delete':
      return t('notice.delete', { path: operation.path });
    default:
      return unreachable(operation);
  }
}

const drillActionKeys = {
  begin: 'tutorial.begin',
  declare: 'drillPanel.declare',
  hint: 'hints.title',
} as const;

export const memberOperationKeys = {
  start: 'notice.member.start',
  stop: 'notice.member.stop',
  kill: 'notice.member.kill',
  pause: 'notice.member.pause',
  resume: 'notice.member.resume',
  restart: 'notice.member.restart',
  isolate: 'notice.member.isolate',
  transfer: 'notice.member.transfer',
  snapshot: 'notice.member.snapshot',
  campaign: 'notice.member.campaign',
  replace: 'notice.member.replace',
} as const satisfies Record<MemberOperation, string>;
