/** The names that the console, health findings and events show for settings. */
import { type DisplayText, joinText } from '#i18n/message.ts';
import { settingsMessages } from '#i18n/messages/settings.en.ts';

/** `name` is a setting such as `clients.quotas`, or an autopilot policy. An unknown name is shown unchanged. */
export function settingName(name: string): DisplayText {
  return hasName(name) ? settingsMessages[name] : name;
}

function hasName(name: string): name is Exclude<keyof typeof settingsMessages, 'autopilotPolicies'> {
  return Object.hasOwn(settingsMessages, name) && name !== 'autopilotPolicies';
}

export function settingNames(names: readonly string[]): DisplayText {
  return joinText(names.map(settingName), ', ');
}

/** `list` is a fact of `settingsChanged`, such as `elections, clients.quotas` or `autopilot off`. */
export function changedSettingsText(list: string): DisplayText {
  const [, policies] = /^autopilot (.*)$/.exec(list) ?? [];
  if (policies === undefined) return settingNames(list.split(', '));
  return policies === 'off'
    ? settingsMessages.autopilotOff
    : settingsMessages.autopilotPolicies({ policies: settingNames(policies.split(', ')) });
}
