import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { changeFact } from '../diagnosis/next-start/reported-changes.ts';

const textsIn = (folder: string, suffix: string) =>
  readdirSync(join(import.meta.dirname, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(suffix) && !/\.test\.|testing/.test(name))
    .map((name) => readFileSync(join(import.meta.dirname, folder, name), 'utf8'));

const scripts = textsIn('.', '.sh').join('\n');
/** A line of the manifest, or a command that prints one. `$1` stands for the name of a credential file. */
const printedFact = /(?:^|echo "?|printf '|['"] "|print_list )(?:\$1)?([A-Za-z]+)(?:=(?!')| "\$)/gm;

it('prints no fact that nothing reads', () => {
  const sources = [...textsIn('..', '.ts'), ...textsIn('../../../../zookeeper-files/input', '.ts')].join(
    '\n',
  );
  const names = [...sources.matchAll(/['}](\w+)(?=['`])|\{([^{}]+)\} = [^;]*values/g)].flatMap(
    ([, quoted, destructured]) => quoted ?? destructured?.match(/\w+/g) ?? [],
  );
  const facts = [...scripts.matchAll(printedFact)].map(([, name = '']) => name);
  expect(facts).toEqual(expect.arrayContaining(['dataDir', 'resolvedHosts', 'Changed', 'editedFiles']));
  expect(facts.filter((name) => !names.includes(name) && !changeFact.test(name))).toEqual([]);
});

it('reports each change that it detects under a name that needs a rule', () => {
  const detecting = scripts.split(/^(?=\w+\(\) \{)/m).filter((it) => /[ (]has_changed "/.test(it));
  const reports = detecting.map((it) =>
    [...it.matchAll(printedFact)].some(([, name = '']) => changeFact.test(name)),
  );
  expect(new Set(reports)).toEqual(new Set([true]));
});
