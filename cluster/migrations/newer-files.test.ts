/** The file of a newer version is refused with the reason, and stays as it is. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { JsonFile } from '#control/console-server/preferences/json-file.ts';
import { readPorts } from '#control/drivers/zookeeper/server-ports.ts';
import { saveBootRecord } from '#control/supervisor/boot-record.ts';
import { readRecord } from '#control/supervisor/data-folder.ts';
import { takeFileWarnings } from '#control/supervisor/file-warnings.ts';
import { DrillHistory } from '#drills/service/history.ts';
import { BackupStore } from '#features/practice/backups/backup-store.ts';
import { ImportRecords } from '#features/practice/backups/import-records.ts';
import { FaultJournal } from '#features/practice/faults/fault-journal.ts';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { withSavedDoubts } from '#features/production/outage/incident/saved-doubts.ts';
import { readHeader } from '#features/shared/znodes/undo/files/undo-format.ts';
import { preferencesKind } from './home.ts';

const record = { source: '', path: '/', zxid: 1, isComplete: true, deletedByMuster: [] };

/** Each changes the file if its kind is ever changed, and returns or throws what the user is told. */
const uses: Readonly<Record<string, (file: string, folder: string) => unknown>> = {
  'ensemble.json': (_, folder) => readRecord(folder),
  'zookeeper.json': (_, folder) => readPorts(folder),
  'imports.json': (_, dataFolder) => new ImportRecords({ dataFolder, cluster: '' }).save(record),
  'connections.json': (file) => new ConnectionStore(file).remove('a'),
  'preferences.json': (file) =>
    new JsonFile(file, { ...preferencesKind, schema: z.object({}) }).update(() => ({})),
  'undo.jsonl': (file) => readHeader(file),
  'r1/report.json': (_, folder) => new DrillHistory(folder).readReport('r1'),
  'life.json': (file) => [saveBootRecord(file, { incarnation: 'a', life: 1 }), takeFileWarnings()],
  'backups/notes.json': (_, folder) => {
    new BackupStore(folder).schedule = { everyMs: null, kept: 1 };
  },
  'faults/faults.json': (_, folder) => new FaultJournal(folder).load(),
  'i1/incident.json': (file) => Incident.read(dirname(file)),
  'i1/progress.json': (file) => {
    const state = join(dirname(file), 'incident.json');
    writeFileSync(state, '{}');
    const incident = Incident.read(dirname(file));
    rmSync(state);
    return incident;
  },
  'checks/proposals.json': (_, home) =>
    withSavedDoubts(vi.fn(), { folder: join(home, 'incidents/i1'), earlierPaths: [] })('', {}),
};

it.each(Object.entries(uses))('refuses a newer %s', async (name, use) => {
  const folder = mkdtempSync(join(tmpdir(), 'muster-newer-'));
  const warnings = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => {
    warnings.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const [file, content] = [join(folder, name), '{"format":99,"version":99}'];
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  const told = await (async () => JSON.stringify(await use(file, folder)))().catch(String);
  expect(told).toContain('a newer version of Muster wrote it in format 99, so upgrade Muster');
  expect([readdirSync(dirname(file)), readFileSync(file, 'utf8')]).toEqual([[basename(file)], content]);
});
