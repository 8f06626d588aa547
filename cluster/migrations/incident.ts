/** The stored kinds of an incident, and of the checks of a cluster. */
import { changeItems, changeMapping, withDefaults } from './mapping.ts';
import type { StoredKind } from './migrate.ts';
import { withPresentNames } from './stored-names.ts';

export const incidentKind: StoredKind = { field: 'version', migrations: [] };

export const progressKind: StoredKind = {
  migrations: [
    (progress) =>
      changeMapping(withPresentNames(progress), (fields) => ({
        ...fields,
        servers: changeItems(fields['servers'], (it) =>
          withDefaults(it, { lastState: 'unknown', folders: [] }),
        ),
      })),
  ],
};

export const diagnosisKind: StoredKind = { migrations: [withPresentNames] };
export const comparisonKind: StoredKind = { migrations: [withPresentNames] };
export const restartCheckKind: StoredKind = { migrations: [withPresentNames] };
export const collectedZxidKind: StoredKind = { migrations: [] };
export const doubtsKind: StoredKind = { migrations: [] };

/** Format 1 is the mapping alone. */
export const placeholderValuesKind: StoredKind = { migrations: [(values) => ({ values })] };

/** Format 1 is the mapping alone. */
export const seenInputsKind: StoredKind = {
  migrations: [
    (file) => ({
      servers: changeMapping(file, (servers) =>
        Object.fromEntries(
          Object.entries(servers).map(([name, it]) => [
            name,
            withDefaults(it, { replacedLines: [], questions: [] }),
          ]),
        ),
      ),
    }),
  ],
};
