/** Evaluates `test`, `[` and `[[`. A result is undefined if it is unknown. */
import type { TestExpression } from 'unbash';
import { pathIn, type Reading } from './reading.ts';
import type { Shell } from './state.ts';
import { known, type Origins, originsOf, patternOf, union, type Value, wildcard } from './values.ts';
import { type Expansion, star } from './words.ts';

export interface Condition {
  readonly result: boolean | undefined;
  readonly origins: Origins;
}

/** The result that all alternatives share. */
const common = (results: readonly (boolean | undefined)[]) =>
  new Set(results).size === 1 ? results[0] : undefined;

const not = ({ result, origins }: Condition): Condition => ({
  result: result === undefined ? result : !result,
  origins,
});

/** `decisive` is the result of one operand that decides the whole: false for "and", and true for "or". */
const combine = (operands: readonly Condition[], decisive: boolean): Condition => ({
  result: operands.some(({ result }) => result === decisive)
    ? decisive
    : common(operands.map((it) => it.result)),
  origins: union(...operands.map(({ origins }) => origins)),
});

/** `pattern` may have `star`. */
export const matches = (value: Value, pattern: Value): Condition =>
  compareEach(value, pattern, (text, other) => {
    if (other === star) return true;
    if (!text.includes(wildcard) && !other.includes(wildcard)) return patternOf(other, star).test(text);
    const cannotMatch = !other.includes(star) && !other.includes(wildcard) && !patternOf(text).test(other);
    return cannotMatch ? false : undefined;
  });

const compareEach = (
  left: Value,
  right: Value,
  compare: (left: string, right: string) => boolean | undefined,
): Condition => ({
  result: common(left.texts.flatMap((text) => right.texts.map((other) => compare(text, other)))),
  origins: originsOf([left, right]),
});

/** The signs of the difference for which each operator is true. */
const comparisons: Readonly<Record<string, readonly number[]>> = {
  '-eq': [0],
  '-ne': [-1, 1],
  '-lt': [-1],
  '-le': [-1, 0],
  '-gt': [1],
  '-ge': [0, 1],
};

function binary(left: Value, operator: string, right: Value): Condition {
  if (operator === '=' || operator === '==') return matches(left, right);
  if (operator === '!=') return not(matches(left, right));
  return compareEach(left, right, (text, other) => {
    // Only a pattern that is a plain word is evaluated.
    if (operator === '=~')
      return /^\w+$/.test(other) && !text.includes(wildcard) ? text.includes(other) : undefined;
    const areNumbers = /^-?\d+$/.test(text) && /^-?\d+$/.test(other);
    return areNumbers ? comparisons[operator]?.includes(Math.sign(Number(text) - Number(other))) : undefined;
  });
}

const isFilled = (text: string) =>
  text.replaceAll(wildcard, '') === '' && text !== '' ? undefined : text !== '';

function unary(operator: string, operand: Value, reading: Reading, shell: Shell): Condition {
  if (operator === '-z') return not(unary('-n', operand, reading, shell));
  if (operator === '-n') return { result: common(operand.texts.map(isFilled)), origins: operand.origins };
  const { files, isOutput, isRoot } = reading.surroundings;
  const tests = operand.texts.map((name): Condition => {
    const path = pathIn(shell, name);
    const status = name === '' || path.includes(wildcard) ? undefined : files.status(path);
    if (status === undefined || (status.kind !== 'folder' && isOutput(path)))
      return { result: name === '' ? false : undefined, origins: operand.origins };
    reading.addInput(path, 'tested');
    if (status.kind === 'absent') return { result: false, origins: operand.origins };
    const results: Readonly<Record<string, boolean>> = {
      '-e': true,
      '-f': status.kind === 'file',
      '-d': status.kind === 'folder',
      '-s': status.bytes > 0,
      '-r': isRoot || status.access.includes('r'),
      '-w': isRoot || status.access.includes('w'),
      '-x': isRoot ? (status.mode & 0o111) !== 0 : status.access.includes('x'),
    };
    return { result: results[operator], origins: union(operand.origins, reading.changeOf(path)) };
  });
  return {
    result: common(tests.map(({ result }) => result)),
    origins: union(...tests.map((it) => it.origins)),
  };
}

/** The arguments of `test`. */
export function testArguments(words: readonly Value[], reading: Reading, shell: Shell): Condition {
  const test = (some: readonly Value[]) => testArguments(some, reading, shell);
  const [first, second, third] = words;
  for (const operator of ['-o', '-a']) {
    const index = words.length > 3 ? words.findIndex((it) => known(it) === operator) : -1;
    if (index > 0)
      return combine([test(words.slice(0, index)), test(words.slice(index + 1))], operator === '-o');
  }
  if (first === undefined) return { result: false, origins: originsOf(words) };
  if (second === undefined) return unary('-n', first, reading, shell);
  if (known(first) === '!') return not(test(words.slice(1)));
  if (third === undefined) return unary(known(first) ?? '', second, reading, shell);
  return binary(first, words.length === 3 ? (known(second) ?? '') : '', third);
}

export function testExpression(expression: TestExpression, reading: Reading, words: Expansion): Condition {
  const test = (inner: TestExpression) => testExpression(inner, reading, words);
  switch (expression.type) {
    case 'TestUnary':
      return unary(expression.operator, words.text(expression.operand), reading, words.shell);
    case 'TestBinary':
      return binary(words.text(expression.left), expression.operator, words.pattern(expression.right));
    case 'TestLogical':
      return combine(expression.operands.map(test), expression.operator === '||');
    case 'TestNot':
      return expression.negations.reduce(not, test(expression.operand));
    case 'TestGroup':
      return test(expression.expression);
  }
}
