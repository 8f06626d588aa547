// macOS has Bash 3.2 as `sh` and as `bash`. ShellCheck and the shells of Linux accept what it cannot parse.
import { expect, it } from 'vitest';
import { findShellProblems } from './testing/portability.ts';
import { canaryScript, productScripts, scriptsInStrings } from './testing/product-scripts.ts';

it('has no script that Bash 3.2 rejects or misreads', () => {
  const problems = productScripts().flatMap(([name, text]) =>
    findShellProblems(text).map((problem) => `${name}, line ${problem}`),
  );
  expect(problems).toEqual([]);
});

it('reports exactly the lines of the canary that follow a mark', () => {
  const marked = canaryScript.split('\n').flatMap((line, index) => (line === '# rejected' ? index + 2 : []));
  expect(marked).not.toEqual([]);
  expect(findShellProblems(canaryScript).map((problem) => Number.parseInt(problem, 10))).toEqual(marked);
});

it('finds a script in a string of the source', () => {
  const source = `\nconst script = \`a=$(case \${name} in b) ;; esac)\`;`;
  expect(scriptsInStrings('a.ts', source)).toEqual([['a.ts:2', 'a=$(case x in b) ;; esac)']]);
});
