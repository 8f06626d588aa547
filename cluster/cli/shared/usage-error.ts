/** Ends the parsing of a command line with a message. Commander's own errors carry only a string. */

import { CommanderError } from 'commander';
import type { DisplayText } from '#i18n/message.ts';
import { exitCodes } from './outcome.ts';
import { stored } from './wording.ts';

export class UsageError extends CommanderError {
  readonly text: DisplayText;

  constructor(text: DisplayText) {
    super(exitCodes.usage, 'muster.usage', stored(text));
    this.text = text;
  }
}
