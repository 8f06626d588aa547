/** Compares the release and the Java of a restarted server with those that its check predicted. */
import type { z } from 'zod';
import { escapeControls } from '../../../../base/command-text.ts';
import type { DisplayText } from '../../../../i18n/message.ts';
import { restartMessages as messages } from '../../../../i18n/messages/restart.en.ts';
import { readEntry, valuesOf } from '../../hosts/run-collection.ts';
import type { serverVersions } from '../incident-folder.ts';

export type Versions = z.infer<typeof serverVersions>;

/** Those of the process, and those that its next start would have. */
export function readVersions(collection: string): { readonly running: Versions; readonly next: Versions } {
  const values = valuesOf(collection);
  const read = (name: string) => escapeControls(values.get(name)?.trim() ?? '') || undefined;
  const [, release] = /^Zookeeper version: (\d+\.\d+\.\d+)/m.exec(readEntry(collection, 'srvr.txt')) ?? [];
  return {
    running: { release, java: read('javaVersion') },
    next: { release: read('nextRelease'), java: read('nextJavaVersion') },
  };
}

export function unexpectedVersions(
  server: string,
  expected: Versions,
  actual: Versions,
): readonly DisplayText[] {
  const programs = { release: 'ZooKeeper', java: 'Java' };
  return (['release', 'java'] as const).flatMap((kind) => {
    const isComparable = expected[kind] !== undefined && actual[kind] !== undefined;
    return isComparable && actual[kind] !== expected[kind]
      ? messages.otherVersion({
          server,
          program: programs[kind],
          actual: actual[kind],
          expected: expected[kind],
        })
      : [];
  });
}

function changeText(before: string | undefined, after: string | undefined): DisplayText {
  if (before === after)
    return after === undefined ? messages.unknownVersion : messages.sameVersion({ version: after });
  return messages.newVersion({
    before: before ?? messages.unknownVersion,
    after: after ?? messages.unknownVersion,
  });
}

export const versionsText = (server: string, before: Versions, after: Versions): DisplayText =>
  messages.versions({
    server,
    release: changeText(before.release, after.release),
    java: changeText(before.java, after.java),
  });
