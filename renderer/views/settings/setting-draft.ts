/** Settings while they are edited: texts by name, and what the server is asked for. */
import { type SettingsUpdate, type ShownSettings, settingsUpdate } from '../../../cluster/api/settings.ts';
import { type SettingName, settingRows } from './setting-fields.ts';

/** What differs from the settings in force, as it was typed. */
export type SettingDraft = ReadonlyMap<SettingName, string>;

/** The value in force as a person edits it. */
export function settingText(settings: ShownSettings, name: SettingName): string {
  const { group, own } = partsOf(name);
  const values = new Map<string, unknown>(Object.entries(group === null ? settings : settings[group]));
  const value = values.get(own) ?? '';
  return Array.isArray(value) ? value.join(', ') : String(value);
}

/** The draft with one value changed; what is as it was is no change. */
export function withSetting(
  draft: SettingDraft,
  settings: ShownSettings,
  [name, text]: readonly [SettingName, string],
): SettingDraft {
  const next = new Map(draft);
  if (text.trim() === settingText(settings, name)) next.delete(name);
  else next.set(name, text);
  return next;
}

/** Whether the server would take this value. */
export function isValidSetting(name: SettingName, text: string): boolean {
  return wishOf(new Map([[name, text]])) !== null;
}

/** What to ask the server for; null when a value cannot be. */
export function wishOf(draft: SettingDraft): SettingsUpdate | null {
  const groups = { clients: {}, snapshots: {}, identities: {} };
  const plain: Record<string, unknown> = { ...groups };
  for (const [name, text] of draft) {
    const { group, own } = partsOf(name);
    Object.assign(group === null ? plain : groups[group], { [own]: typedValue(name, text.trim()) });
  }
  const wish = settingsUpdate.safeParse(plain);
  return wish.success ? wish.data : null;
}

function typedValue(name: SettingName, text: string): unknown {
  const { kind } = settingRows[name];
  if (kind === 'words') return text.split(/[\s,]+/).filter((word) => word !== '');
  if ((kind === 'optionalNumber' || kind === 'optionalText') && text === '') return null;
  if (kind === 'number' || kind === 'optionalNumber') return /^\d+(\.\d+)?$/.test(text) ? Number(text) : text;
  return text;
}

function partsOf(name: SettingName): {
  readonly group: 'clients' | 'snapshots' | 'identities' | null;
  readonly own: string;
} {
  const [group, own] = name.split('.');
  if (own !== undefined && (group === 'clients' || group === 'snapshots' || group === 'identities'))
    return { group, own };
  return { group: null, own: name };
}
