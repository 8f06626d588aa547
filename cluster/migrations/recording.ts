/** The formats of a recording. The number in its header also applies to its parts. */
import { applyJsonDiff, diffJson, type JsonDiff } from '#base/json-diff.ts';
import { migrateFailure, withClientGroups } from './account.ts';
import { changeItems, changeMapping, type Mapping } from './mapping.ts';
import type { StoredKind } from './migrate.ts';
import { withPresentNames } from './stored-names.ts';
import { withPresentWorkload } from './workload.ts';

export const recordingHeaderKind: StoredKind = {
  migrations: [
    (header) =>
      changeMapping(withPresentNames(header), (fields) => ({
        ...fields,
        failures: changeItems(fields['failures'] ?? [], migrateFailure),
      })),
    (header) =>
      changeMapping(header, (fields) => ({
        ...fields,
        failures: changeItems(fields['failures'], withClientGroups),
      })),
  ],
};

const migrateState = (state: unknown) =>
  changeMapping(withPresentNames(state), (it) => ({ ...it, workload: withPresentWorkload(it['workload']) }));

/** A difference does not show the place of its values, so each state is rebuilt, migrated and compared again. */
function migratePart({ first, changes, ...others }: Mapping): unknown {
  let stored = first;
  const migratedFirst = migrateState(first);
  let migrated = migratedFirst;
  return changeMapping(withPresentNames(others), (fields) => ({
    ...fields,
    first: migratedFirst,
    changes: changeItems(changes, ({ atMs, change }) => {
      const before = migrated;
      stored = applyJsonDiff(stored, change as JsonDiff);
      migrated = migrateState(stored);
      return { atMs, change: diffJson(before, migrated) ?? {} };
    }),
  }));
}

export const recordingPartKind: StoredKind = {
  migrations: [(part) => changeMapping(part, migratePart), (part) => part],
};
