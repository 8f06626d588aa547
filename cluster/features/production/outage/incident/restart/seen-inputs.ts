/**
 * Keeps what earlier checks saw each process use. A later check can then tell a file that was only rewritten from one
 * that changed, and knows settings that the server does not report. It holds no secrets. Throws system errors.
 */

import { appendFileSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { parseProperties, readProperties } from '#base/properties.ts';
import { seenInputsKind } from '#migrations/incident.ts';
import { clusterIdOf } from '../../backups/backup-folders.ts';
import { changeFact } from '../../diagnosis/next-start/reported-changes.ts';
import { readEntry, valuesOf } from '../../hosts/collection-files.ts';
import { fileQuestion } from '../../start-inspection/host-files.ts';
import type { StartCheck } from '../../start-inspection/inspect-start.ts';
import { readDerived, writeDerived } from '../derived-file.ts';

const seenInputs = z.record(
  z.string(),
  z.object({
    process: z.string(),
    fingerprints: z.array(z.string()),
    settings: z.array(z.string()),
    /** The lines of the configuration for which a later one gives another value. */
    replacedLines: z.array(z.string()),
    questions: z.array(z.string()),
    /** The time of the first pending edit that a check saw. A later edit of the same file hides it. */
    firstInputAt: z.string().optional(),
    /** The chain of the quorum's key store, while it was as the process had read it. */
    quorumCertificates: z.string().optional(),
  }),
);
const seenFile = { ...seenInputsKind, schema: z.object({ servers: seenInputs }) };

const fingerprintsMax = 1_000;

export class SeenInputs {
  readonly #file: string;
  /** The inputs seen in use, by the name of the server. */
  readonly #seen: z.infer<typeof seenInputs>;

  constructor(home: string, sources: readonly string[]) {
    this.#file = join(home, 'checks', `${clusterIdOf(sources)}.inputs.json`);
    this.#seen = readDerived(this.#file, seenFile)?.servers ?? {};
  }

  /** Each one matches only on the host and for the process that gave it. */
  get fingerprints(): readonly string[] {
    return Object.values(this.#seen).flatMap(({ fingerprints }) => fingerprints);
  }

  get settings(): StartCheck['settings'] {
    const recorded = Object.entries(this.#seen).filter(([, { settings }]) => settings.length > 0);
    return new Map(recorded.map(([name, { settings }]) => [name, parseProperties(settings.join('\n'))]));
  }

  /**
   * The file queries of the previous check, which save round trips. Their answers are not stored. They are validated
   * because the first word of each is run as a shell function.
   */
  get questions(): NonNullable<StartCheck['questions']> {
    return new Map(
      Object.entries(this.#seen).map(([name, { questions }]) => [
        name,
        questions.filter((it) => fileQuestion.test(it)),
      ]),
    );
  }

  /** Records these collections, and adds to each what was recorded of the files that have changed since. */
  update(folder: string, names: readonly string[]): void {
    for (const name of names) this.#updateServer(name, join(folder, name));
    mkdirSync(dirname(this.#file), { recursive: true, mode: 0o700 });
    writeDerived(this.#file, seenFile, { servers: this.#seen });
  }

  #updateServer(name: string, collection: string): void {
    const values = valuesOf(collection);
    if (!values.has('nextStart')) return;
    const process = ['machine', 'pid', 'startedAt'].map((key) => values.get(key)).join(' ');
    const earlier = this.#seen[name]?.process === process ? this.#seen[name] : undefined;
    const isEdited = values.has('editedConfig');
    const settings = isEdited ? (earlier?.settings ?? []) : settingsIn(collection);
    const replacedLines = isEdited ? (earlier?.replacedLines ?? []) : replacedLinesIn(collection);
    const firstInputAt = hasPendingEdit(values)
      ? (earlier?.firstInputAt ?? values.get('newestInputAt'))
      : undefined;
    const isStoreAsRead = !isEdited && !values.has('quorumChanged');
    const quorumCertificates = isStoreAsRead ? values.get('quorumCertificates') : earlier?.quorumCertificates;
    const facts = {
      firstInputAt,
      recordedQuorumCertificates: isStoreAsRead ? undefined : quorumCertificates,
      ...(isEdited && {
        recordedSettings: settings.join('\t'),
        recordedReplacedLines: replacedLines.join('\t'),
      }),
    };
    const lines = Object.entries(facts).map(([fact, value]) =>
      value === undefined ? '' : `${fact}=${value}\n`,
    );
    appendFileSync(join(collection, 'result.txt'), lines.join(''));
    const found = values.get('inputFingerprints')?.match(/[\da-f]{32}/g) ?? [];
    const fingerprints = [...new Set([...found, ...(earlier?.fingerprints ?? [])])].slice(0, fingerprintsMax);
    const questions = values.get('fileQuestions')?.split('\t') ?? [];
    this.#seen[name] = {
      process,
      fingerprints,
      settings,
      replacedLines,
      questions,
      firstInputAt,
      quorumCertificates,
    };
  }
}

const hasPendingEdit = (values: ReadonlyMap<string, string>) =>
  Number(values.get('newestInputAt')) > Number(values.get('startedAt')) &&
  [...values].some(([fact, value]) => changeFact.test(fact) && value !== '');

function replacedLinesIn(collection: string): string[] {
  const text = readEntry(collection, 'conf/zoo.cfg');
  const settings = parseProperties(text);
  return readProperties(text)
    .filter(({ name, value }) => settings.get(name) !== value)
    .map(({ name, value }) => `${name}=${value}`.replace(/\s/g, ' '));
}

/**
 * With reconfiguration on, the server list changes without a restart. Of `superDigest`, the record has only the name,
 * by which a later check notices its removal.
 */
function settingsIn(collection: string): string[] {
  const settings = parseProperties(readEntry(collection, 'conf/zoo.cfg'));
  const isDynamic =
    settings.has('dynamicConfigFile') || settings.get('reconfigEnabled')?.toLowerCase() === 'true';
  return [...settings]
    .filter(
      ([name, value]) =>
        (value !== '[removed]' || name.endsWith('.superDigest')) &&
        !(isDynamic && /^(?:server\.|dynamicConfigFile)/.test(name)),
    )
    .map(([name, value]) => `${name}=${value}`.replace(/\s/g, ' '));
}
