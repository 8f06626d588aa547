/** Translates the setting names in timeline events and health findings. */
import type { Translate } from '../../i18n/translate.ts';
import { policyLabels } from './policy-labels.ts';
import { settingRows } from './setting-fields.ts';

/** `list` is in the server's format, such as `elections, clients.quotas` or `autopilot off`. */
export function settingNames(t: Translate, list: string): string {
  const [, policies] = /^autopilot (.*)$/.exec(list) ?? [];
  if (policies === undefined)
    return list
      .split(', ')
      .map((name) => settingName(t, name))
      .join(t('common.and'));
  const enabled = Object.entries(policyLabels).filter(([policy]) => policies.split(', ').includes(policy));
  if (enabled.length === 0) return t('event.autopilotOff');
  return enabled.length === Object.keys(policyLabels).length
    ? t('event.autopilotOn')
    : t('event.autopilotSome', { policies: enabled.map(([, { label }]) => t(label)).join(t('common.and')) });
}

function settingName(t: Translate, name: string): string {
  const row = Object.entries(settingRows).find(([key]) => key === name)?.[1];
  if (row !== undefined) return t(row.label);
  return name.startsWith('snapshots') ? t('settingsScreen.snapshots') : t('settingsScreen.identities');
}
