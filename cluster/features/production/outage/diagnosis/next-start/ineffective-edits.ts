/** Finds the lines of a configuration that have no effect on the process which has just read it. */
import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { unknownSettings } from '../rules/unknown-settings.ts';
import type { Participant } from '../servers/ensemble.ts';
import { documentsOf } from '../servers/queries.ts';
import { differingSettings } from './pending-changes.ts';

export interface IneffectiveLine {
  /** Present if the line is at fault only if it was edited, because `conf` reports some values in another form. */
  readonly setting?: string;
  /** The setting of a line that a later one replaces. If its value has changed, the later line was the edit. */
  readonly replaced?: string;
  readonly text: DisplayText;
}

export function ineffectiveLines(server: Participant): readonly IneffectiveLine[] {
  const overridden = documentsOf(server, 'configuration')
    .flatMap(({ assignments }) => assignments)
    .flatMap(({ name, value }) => {
      const last = server.settings.get(name)?.value;
      return last === undefined || last === value
        ? []
        : {
            replaced: name,
            text: messages.overriddenLine({
              line: escapeControls(`${name}=${value}`),
              value: escapeControls(last),
            }),
          };
    });
  return [
    ...differingSettings(server).map(({ name, running, next }) => ({
      setting: name,
      text: messages.ineffectiveSetting({
        name,
        running: escapeControls(running),
        next: escapeControls(next),
      }),
    })),
    ...overridden,
    ...unknownSettings({ servers: [server] }).map(({ what }) => ({ text: what })),
  ];
}
