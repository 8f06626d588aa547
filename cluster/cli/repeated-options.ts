/** Commander keeps only the last value of a repeated option, which would silently ignore the others. */
import { isDeepStrictEqual } from 'node:util';
import type { Command } from 'commander';
import { printError } from './shared/outcome.ts';

export function checkRepeatedOptions(command: Command): void {
  command.commands.forEach(checkRepeatedOptions);
  for (const option of command.options) {
    let previous: unknown[] = [];
    // Commander's own listener has already stored the value, or added it to those of an option that collects them.
    command.on(`option:${option.name()}`, () => {
      const current = [command.getOptionValue(option.attributeName())].flat();
      const isIgnored = previous.some((value) => !current.some((other) => isDeepStrictEqual(value, other)));
      previous = current;
      // Launchers pass their own settings to `up`, which the user's arguments override.
      if (isIgnored && command.name() === 'up')
        printError(`Warning: ${option.long} is repeated. The last value is used.`);
      else if (isIgnored) command.error(`${option.long} was given more than once, but takes only one value`);
    });
  }
}
