/** Adds the inspection of a server's next start to its collection. */
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import { parseProperties } from '#base/properties.ts';
import { nextStartMessages as messages } from '#i18n/messages/next-start.en.ts';
import type { CollectSettings } from '../collection/script.ts';
import { securityName } from '../start-inspection/flags.ts';
import type { InspectedHost, StartCheck, StartInspector } from '../start-inspection/inspect-start.ts';
import { factsScript, trialScript } from '../start-inspection/scripts.ts';
import { readEntry, valuesOf } from './collection-files.ts';
import { afterMarker, withMarker } from './marker.ts';
import type { Platform } from './platform.ts';
import { readText } from './program-runner.ts';

interface Inspection {
  readonly name: string;
  /** The collection. */
  readonly folder: string;
  readonly check: StartCheck;
  readonly inspector: StartInspector;
  /** Replaces the collection with a new one. */
  collect(settings: CollectSettings): Promise<ApiError | null>;
  onScript(kind: 'facts' | 'trial'): void;
  /** Receives the standard error of a script. */
  onOutput(output: string): void;
}

function inspectedHost(
  { container, source, runner, shell }: Platform,
  { onScript, onOutput }: Inspection,
): InspectedHost {
  const { onProgress, onNotice = onProgress, onTrial = onNotice } = runner.options;
  const isOther = container !== null || source.supervisor === 'manual';
  async function run(kind: 'facts' | 'trial', script: string) {
    let output = '';
    onScript(kind);
    const result = await runner.run(shell([]), {
      input: withMarker(script),
      async read(chunks) {
        output = await readText(afterMarker(chunks));
      },
    });
    onOutput(result.output);
    return result.exitCode === 0 ? output : null;
  }
  return {
    supervisor: isOther ? 'other' : source.supervisor === 'script' ? 'script' : 'host',
    readFacts: (request) => run('facts', factsScript(request)),
    runTrial: (variables) => run('trial', trialScript(variables)),
    readMountedFiles: async (paths) => (await container?.readMountedFiles?.(paths)) ?? [],
    announceTrial: () => onTrial(messages.startingTrial),
  };
}

const readServer = (folder: string) => ({
  values: valuesOf(folder),
  settings: parseProperties(
    ['zoo.cfg', 'zoo.cfg.dynamic'].map((it) => readEntry(folder, `conf/${it}`)).join('\n'),
  ),
});

/** If the inspection fails, the collection gains nothing, and the verdict says that the process was not inspected. */
export async function inspectNextStart(platform: Platform, inspection: Inspection): Promise<ApiError | null> {
  const { folder, check, inspector, collect } = inspection;
  const host = inspectedHost(platform, inspection);
  const first = readServer(folder);
  const next = await inspector.read(host, first, check);
  if (next === null) return null;
  // The collection has read the configuration and the credentials of the process. The next start may have others.
  const configText = next.mounted.find(({ path, isSame }) => path === first.values.get('config') && !isSame)
    ?.next?.text;
  const credentialsIn = (flags: readonly string[]) => String(flags.filter((flag) => securityName.test(flag)));
  const { flags } = next.changes.command;
  if (configText !== undefined || credentialsIn(flags) !== credentialsIn(next.running.command.flags)) {
    const error = await collect({ ...(configText && { configText }), nextFlags: flags });
    if (error !== null) return error;
  }
  const facts = await inspector.describe(host, readServer(folder), next, check);
  const lines = Object.entries(facts).flatMap(([key, value]) =>
    value ? `${key}=${value.replace(/[\0\n\r]/g, ' ')}\n` : [],
  );
  await appendFile(join(folder, 'result.txt'), lines.join(''));
  return null;
}
