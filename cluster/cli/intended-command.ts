/** Points to the right one of `doctor`, `diagnose` and `recover`, whose names are easy to confuse. */
import { existsSync } from 'node:fs';
import { shellQuote } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { type CliFailure, usageFailure } from './shared/outcome.ts';
import { cliMessage } from './shared/wording.ts';

const purposes = new Map([
  ['doctor', 'The doctor command checks a running ensemble.'],
  ['diagnose', 'The diagnose command reads files, or collects them from hosts such as ssh://zk-1.'],
  ['recover', 'The recover command takes hosts such as ssh://zk-1, or files after --from.'],
]);

/** Null unless the command would reject its first argument, and another one accepts it. */
export async function intendedCommand([name = '', ...rest]: readonly string[]): Promise<CliFailure | null> {
  const purpose = purposes.get(name);
  if (purpose === undefined) return null;
  const words = rest.filter((word) => word !== '--json');
  const firstOption = words.findIndex((word) => /^-./.test(word));
  const operands = firstOption === -1 ? words : words.slice(0, firstOption);
  if (words.includes('--help') || words.includes('-h')) return null;
  const advice = await adviceFor(name, operands);
  return advice === null ? null : usageFailure(purpose, advice);
}

async function adviceFor(name: string, operands: readonly string[]): Promise<DisplayText | null> {
  const [first] = operands;
  if (first === undefined) return null;
  const line = operands.map(shellQuote).join(' ');
  const isFile = first === '-' || existsSync(first);
  if (isHost(first) || (name === 'diagnose' && isFile)) return null;
  const diagnose = cliMessage`To find the cause, run \`muster diagnose ${line}\`.`;
  if (isFile)
    return name === 'doctor'
      ? diagnose
      : cliMessage`${diagnose} To combine copies of the data, run \`muster recover --from ${line}\`.`;
  if (/^[^\s/]+:\d+$/.test(first))
    return cliMessage`To check this cluster, run \`muster doctor --connection ${shellQuote(operands.join(','))}\`.`;
  return name === 'recover' && (await isComponent(first))
    ? cliMessage`To remove an injected fault, run \`muster fault repair ${line}\`.`
    : null;
}

const isHost = (word: string) => word.includes('://');
const isComponent = async (word: string) =>
  (await import('./faults/faults.ts')).componentNamed(word) !== undefined;
