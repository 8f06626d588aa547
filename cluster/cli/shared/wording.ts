/**
 * The CLI's wording: commands are printed in the form that fits the installation, so that they can be pasted into a
 * shell. JSON and files always say `muster`, and users' values are never changed.
 */

import { withCommand } from '#base/command-text.ts';
import { musterCommand } from '#control/console-server/invocation.ts';
import {
  createMessage,
  isDisplayText,
  type LocalizedMessage,
  type Parameter,
  renderText,
} from '#i18n/message.ts';

let foundOnPath: string | undefined;

/**
 * What the user types to run Muster. Do not keep it in a module's constant, because the desktop app and a drill's
 * prompt set the variable later.
 */
export function muster(): string {
  if (process.env['MUSTER_COMMAND']) return musterCommand();
  foundOnPath ??= musterCommand();
  return foundOnPath;
}

/** For an authored text, such as a runbook page or a drill's hint, and for a value that is wholly a command. */
export const ownWords = (words: string): string => withCommand(words, muster());

/** Renders a message for the terminal. A plain string stays as it is. */
export function shown(text: Parameter | boolean): string {
  return isDisplayText(text) ? renderText(text, { adapt: ownWords }) : String(text);
}

/** Renders a message for JSON, a file or a comparison. */
export const stored = (text: Parameter | boolean): string => String(text);

/** A template literal tag for a text that goes both to the terminal and to JSON, such as that of a failure. */
export function cliMessage(words: TemplateStringsArray, ...values: readonly Parameter[]): LocalizedMessage {
  const template = words.reduce((before, part, index) => `${before}{${index - 1}}${part}`);
  return createMessage('cli', template, Object.fromEntries(values.entries()));
}
