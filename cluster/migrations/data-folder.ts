/** The stored kinds of an ensemble's data folder. The files of its members have their own binary formats. */
import { changeItems, changeMapping, withDefaults } from './mapping.ts';
import type { StoredKind } from './migrate.ts';
import { withPresentNames } from './stored-names.ts';

const withLaterFields = (record: unknown) =>
  changeMapping(withDefaults(record, { engine: 'raft', recoveredTerm: 0, autopilot: [] }), (fields) => ({
    ...fields,
    members: changeItems(fields['members'], (member) => withDefaults(member, { adminPort: 0 })),
    change: withDefaults(fields['change'], { endpoints: null }),
  }));

/** Format 1 cannot be migrated, because its logs do not record the membership. */
export const ensembleKind: StoredKind = {
  firstFormat: 2,
  migrations: [(record) => withLaterFields(withPresentNames(record))],
};
export const faultJournalKind: StoredKind = { migrations: [withPresentNames] };
export const backupNotesKind: StoredKind = { migrations: [withPresentNames] };
export const backupHeaderKind: StoredKind = { migrations: [] };
export const importRecordsKind: StoredKind = { migrations: [] };
export const bootRecordKind: StoredKind = { migrations: [] };
export const serverPortsKind: StoredKind = { migrations: [] };

/** The former names of the folders of a rebuild, which a crash may have left, by their present names. */
export const formerRebuildFolders = { draft: 'refounding.draft', ready: 'refounding' } as const;

/** The text of a line in a member's log, which at first had only the event and its values. */
export function logLineText({
  at: _at,
  level: _level,
  event,
  message,
  ...values
}: Record<string, unknown>): string {
  if (typeof message === 'string') return message;
  const name = String(event).replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return [name, ...Object.entries(values).map(([key, value]) => `${key}=${JSON.stringify(value)}`)].join(' ');
}
