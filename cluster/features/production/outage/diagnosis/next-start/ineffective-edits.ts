/** Finds the edits of a configuration that have no effect on the process which has read it. */
import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { unknownSettings } from '../rules/unknown-settings.ts';
import type { Participant } from '../servers/ensemble.ts';
import { documentsOf } from '../servers/queries.ts';
import { collected, isConfigurationEdited } from '../servers/running-state.ts';
import { differingSettings } from './pending-changes.ts';
import { valueInUse } from './untried-settings.ts';

export interface IneffectiveLine {
  /** The name of the setting, after `replaced ` or `unknown ` for such a line. */
  readonly key: string;
  readonly text: DisplayText;
}

/** Returns the lines of the configuration that a later line overrides with a different value. */
const replacedLines = (server: Participant) =>
  documentsOf(server, 'configuration')
    .flatMap(({ assignments }) => assignments)
    .flatMap(({ name, value }) => {
      const last = server.settings.get(name)?.value;
      return last === undefined || last === value ? [] : { name, last, line: `${name}=${value}` };
    });

const unknownLines = (server: Participant) =>
  unknownSettings({ servers: [server] }).map(({ what, evidence }) => ({
    name: evidence[0]?.text ?? '',
    what,
  }));

/** ZooKeeper reads -1 as the default of a timeout, and reports a boolean in lower case. */
const rejectedValues = (server: Participant) =>
  differingSettings(server).filter(({ running, next }) => next !== '-1' && next.toLowerCase() !== running);

/** Call this after the start. A line counts only if `editedLines` returned its key before the stop. */
export function ineffectiveLines(server: Participant): readonly IneffectiveLine[] {
  return [
    ...rejectedValues(server).map(({ name, running, next }) => ({
      key: name,
      text: messages.ineffectiveSetting({
        name,
        running: escapeControls(running),
        next: escapeControls(next),
      }),
    })),
    ...replacedLines(server).map(({ name, last, line }) => ({
      key: `replaced ${name}`,
      text: messages.overriddenLine({ line: escapeControls(line), value: escapeControls(last) }),
    })),
    ...unknownLines(server).map(({ name, what }) => ({ key: `unknown ${name}`, text: what })),
  ];
}

/** The keys of the lines that can be part of the pending edit. A line is excluded only by evidence that it is older. */
export function editedLines(server: Participant): readonly string[] {
  if (!isConfigurationEdited(server)) return [];
  const recorded = collected(server, 'recordedReplacedLines')?.split('\t') ?? [];
  // If the value changes, the later line was the edit.
  const replaced = replacedLines(server).filter(
    ({ name, last, line }) => (valueInUse(server, name) ?? last) === last && !recorded.includes(line),
  );
  const unknown = unknownLines(server).filter(
    ({ name }) => valueInUse(server, name) !== server.settings.get(name)?.value,
  );
  return [
    ...differingSettings(server).map(({ name }) => name),
    ...replaced.map(({ name }) => `replaced ${name}`),
    ...unknown.map(({ name }) => `unknown ${name}`),
  ];
}
