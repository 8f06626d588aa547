/** Converts between settings, their form text and the update request. */
import { type RedactedSettings, type SettingsUpdate, settingsUpdate } from '#api/ensemble/settings.ts';
import { type SettingName, settingRows } from './setting-fields.ts';

/** Raw input for each setting that differs from its current value. */
export type SettingDraft = ReadonlyMap<SettingName, string>;

export function settingText(settings: RedactedSettings, name: SettingName): string {
  const { group, field } = splitName(name);
  const values = new Map<string, unknown>(Object.entries(group === null ? settings : settings[group]));
  const value = values.get(field) ?? '';
  return Array.isArray(value) ? value.join(', ') : String(value);
}

/** Records an edit, or removes it from the draft if it equals the current value. */
export function withSetting(
  draft: SettingDraft,
  settings: RedactedSettings,
  [name, text]: readonly [SettingName, string],
): SettingDraft {
  const next = new Map(draft);
  if (text.trim() === settingText(settings, name)) next.delete(name);
  else next.set(name, text);
  return next;
}

export function isValidSetting(name: SettingName, text: string): boolean {
  return toSettingsUpdate(new Map([[name, text]])) !== null;
}

/** Validates the draft against the server's schema. Returns null if any value is invalid. */
export function toSettingsUpdate(draft: SettingDraft): SettingsUpdate | null {
  const groups = { clients: {}, snapshots: {}, identities: {} };
  const update: Record<string, unknown> = { ...groups };
  for (const [name, text] of draft) {
    const { group, field } = splitName(name);
    Object.assign(group === null ? update : groups[group], { [field]: parseValue(name, text.trim()) });
  }
  const parsed = settingsUpdate.safeParse(update);
  return parsed.success ? parsed.data : null;
}

function parseValue(name: SettingName, text: string): unknown {
  const { kind } = settingRows[name];
  if (kind === 'words') return text.split(/[\s,]+/).filter((word) => word !== '');
  if ((kind === 'optionalNumber' || kind === 'optionalText') && text === '') return null;
  if (kind === 'number' || kind === 'optionalNumber') return /^\d+(\.\d+)?$/.test(text) ? Number(text) : text;
  return text;
}

function splitName(name: SettingName): {
  readonly group: 'clients' | 'snapshots' | 'identities' | null;
  readonly field: string;
} {
  const [group, field] = name.split('.');
  if (field !== undefined && (group === 'clients' || group === 'snapshots' || group === 'identities'))
    return { group, field };
  return { group: null, field: name };
}
