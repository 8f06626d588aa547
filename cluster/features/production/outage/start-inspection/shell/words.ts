/** Expands the words of a command. What only a program could compute becomes a wildcard. */
import type { Assignment, ParameterExpansionPart, ParsedScript, Word, WordPart } from 'unbash';
import { type Frame, pathIn, type Reading } from './reading.ts';
import { type Shell, withVariable } from './state.ts';
import {
  concat,
  dependingOn,
  either,
  known,
  literal,
  mapValue,
  originsOf,
  separator,
  type Value,
  wildcard,
} from './values.ts';

/** An unquoted `*`. */
export const star = '\x02';
/** Marks a quoted part, whose field remains although it may be empty. */
const quoted = '\x03';

const withoutMarks = (text: string) => text.replaceAll(quoted, '').replaceAll(star, '*');
const unpredictable = /^(?:[$!?]|PPID|BASHPID|S?RANDOM|SECONDS|LINENO|EPOCH\w+|BASH_VERSINFO)$/;

type Substitute = (script: ParsedScript, shell: Shell) => Value;

export class Expansion {
  /** `${NAME:=VALUE}` changes it. */
  shell: Shell;
  readonly #reading: Reading;
  readonly #frame: Frame;
  readonly #substitute: Substitute;

  constructor(reading: Reading, at: { frame: Frame; shell: Shell }, substitute: Substitute) {
    this.shell = at.shell;
    this.#reading = reading;
    this.#frame = at.frame;
    this.#substitute = substitute;
  }

  /** Expands a word as in an assignment. */
  text(word: Word): Value {
    return mapValue(this.#word(word, false), (text) => withoutMarks(text).replaceAll(separator, ' '));
  }

  /** Expands a word to a pattern, which has `star` for each unquoted `*`. */
  pattern(word: Word): Value {
    return mapValue(this.#word(word, true), (text) => text.replaceAll(quoted, '').replaceAll(separator, ' '));
  }

  /** A word with several possible texts stays one value, and `separator` divides the fields of each text. */
  fields(word: Word): readonly Value[] {
    const value = this.#word(word, true);
    const split = (text: string) =>
      text
        .split(separator)
        .filter(Boolean)
        .flatMap((field) => this.#matches(field.replaceAll(quoted, '')));
    const [only = '', other] = value.texts;
    if (other !== undefined) return [mapValue(value, (text) => split(text).join(separator))];
    return split(only).map((field) => literal(field, value.origins));
  }

  assign({ name, value, append, index, text }: Assignment): void {
    const isArray = value.type === 'ArrayValue';
    if (isArray && this.#reading.surroundings.hasChanged(this.#frame.file))
      this.#reading.addStep(this.#frame, this.shell, [literal(text)], true);
    if (((isArray || append) && !this.#frame.isBash) || /^(?:E?UID|PPID|IFS|BASH\w*|SHELLOPTS)$/.test(name))
      this.#unknown(text);
    const elements = isArray ? value.elements.flatMap((it) => this.fields(it)) : [this.text(value)];
    const before = append ? [this.#variable(name) ?? literal('')] : [];
    const result = index ? this.#unknown(text) : concat([...before, ...elements], isArray ? separator : '');
    const origins = this.#reading.assignmentOrigins(this.#frame.file, name, result);
    this.shell = withVariable(this.shell, name, { ...result, origins });
  }

  #matches(field: string): readonly string[] {
    // The flags of a JVM and class paths can have a `*` too, but match no file.
    const isPattern = field.includes(star) && !/^-|:/.test(field) && !this.shell.options.has('f');
    if (!isPattern) return [withoutMarks(field)];
    const path = pathIn(this.shell, field);
    const matches = path.includes(wildcard)
      ? undefined
      : this.#reading.surroundings.files.matching(path, star);
    if (matches === undefined) return [field.replaceAll(star, wildcard)];
    this.#reading.addInput(path.slice(0, path.lastIndexOf('/', path.indexOf(star)) + 1), 'tested');
    if (matches.length > 0) return matches.map((it) => it.slice(path.length - field.length));
    return this.shell.options.has('nullglob') ? [] : [withoutMarks(field)];
  }

  #word({ text, value, parts }: Word, isSplit: boolean): Value {
    const whole = parts ? concat(parts.map((part) => this.#part(part, isSplit))) : literal(value);
    if (!/^~(?:\/|$)/.test(text)) return whole;
    return concat([this.#variable('HOME') ?? literal(wildcard), mapValue(whole, (it) => it.slice(1))]);
  }

  #part(part: WordPart, isSplit: boolean): Value {
    switch (part.type) {
      case 'Literal':
        return literal(part.value);
      case 'SingleQuoted':
        return literal(quoted + part.value);
      case 'DoubleQuoted': {
        const inner = concat(part.parts.map((it) => this.#part(it, false)));
        const isList = /^"\$(?:@|\{@\}|\{\w+\[@\]\})"$/.test(part.text);
        return mapValue(inner, (text) => (isList && text === '' ? text : quoted + text));
      }
      case 'Glob':
        if (!isSplit) return literal(part.value);
        return part.kind === 'star' ? literal(star) : this.#unknown(part.text);
      case 'SimpleExpansion':
        return this.#split(this.#required(part.text.slice(1)), isSplit);
      case 'ParameterExpansion':
        return this.#parameter(part, isSplit);
      case 'CommandExpansion':
        return this.#split(
          part.script ? this.#substitute(part.script, this.shell) : this.#unknown(part.text),
          isSplit,
        );
      case 'ProcessSubstitution':
        if (part.script) this.#substitute(part.script, this.shell);
        return this.#unknown(part.text);
      default:
        return this.#unknown(part.text);
    }
  }

  #split(value: Value, isSplit: boolean): Value {
    if (!isSplit) return value;
    if (this.shell.variables.has('IFS') && known(this.shell.variables.get('IFS')) !== ' \t\n')
      return literal(wildcard, value.origins);
    return mapValue(value, (text) => text.replace(/[ \t\n]+/g, separator).replaceAll('*', star));
  }

  /** Returns an unknown value, which depends on each variable whose name is in its source. */
  #unknown(source: string): Value {
    const used = (source.match(/[A-Za-z_]\w*/g) ?? []).flatMap((name) => this.#variable(name) ?? []);
    this.#reading.addStep(this.#frame, this.shell, [literal(source), ...used], true);
    return literal(wildcard, originsOf(used));
  }

  #required(name: string): Value {
    const value = this.#variable(name);
    // With `set -u`, the shell exits here.
    if (value === undefined && this.shell.options.has('u')) return this.#unknown(`$${name}`);
    return value ?? literal('');
  }

  #variable(name: string): Value | undefined {
    const { variables, parameters } = this.shell;
    const { file, script, isBash } = this.#frame;
    this.#reading.usedVariables.add(name);
    if (/^\d+$/.test(name)) return name === '0' ? literal(script) : parameters[Number(name) - 1];
    if (name === '@') return concat(parameters, separator + quoted);
    if (name === '*') return concat(parameters, ' ');
    if (name === '#') return literal(String(parameters.length));
    if (name === '-') return literal('hB');
    if (unpredictable.test(name)) return literal(wildcard);
    if (variables.has(name) || !isBash) return variables.get(name);
    const ofBash = name === 'BASH_SOURCE' ? file : this.#reading.surroundings.answers.get(`$${name}`);
    return ofBash === undefined ? undefined : literal(ofBash);
  }

  #parameter(part: ParameterExpansionPart, isSplit: boolean): Value {
    const { parameter: name, operation, prefix, index } = part;
    const isWhole =
      index === undefined || index.text === '@' || (name === 'BASH_SOURCE' && index.text === '0');
    if (prefix !== undefined || !isWhole) return this.#unknown(part.text);
    if (operation === undefined) return this.#split(this.#required(name), isSplit);
    const value = this.#variable(name);
    if (operation.type === 'Remove') {
      const pattern = known(this.pattern(operation.operand));
      if (pattern === undefined || pattern.includes(star)) return this.#unknown(part.text);
      const rest = mapValue(value ?? literal(''), (text) => remove(text, pattern, operation.operator));
      return this.#split(rest, isSplit);
    }
    if (operation.type !== 'Default') return this.#unknown(part.text);
    const { operator, operand } = operation;
    const present = value?.texts.filter((text) => text !== '' || !operator.startsWith(':')) ?? [];
    // After a merge of two states, an empty text can also stand for a variable that is not set.
    const mayBeAbsent = value?.texts.some((text) => text.replaceAll(wildcard, '') === '') ?? true;
    const other = () => (operator.endsWith('?') ? this.#unknown(part.text) : this.text(operand));
    const own = present.map((text) => literal(text));
    const results = operator.endsWith('+')
      ? [...(own.length > 0 ? [other()] : []), ...(mayBeAbsent ? [literal('')] : [])]
      : [...own, ...(mayBeAbsent ? [other()] : [])];
    const result = dependingOn(either(...results), originsOf(value ? [value] : []));
    if (!operator.endsWith('=') || !mayBeAbsent) return this.#split(result, isSplit);
    const assigned = { ...result, origins: this.#reading.assignmentOrigins(this.#frame.file, name, result) };
    this.shell = withVariable(this.shell, name, assigned);
    return this.#split(assigned, isSplit);
  }
}

/** Kafka's scripts remove a fixed prefix or suffix, as in `${CLASSPATH#:}`. */
function remove(text: string, part: string, operator: string): string {
  if (text.includes(wildcard)) return wildcard;
  if (operator.startsWith('#')) return text.startsWith(part) ? text.slice(part.length) : text;
  return text.endsWith(part) ? text.slice(0, text.length - part.length) : text;
}
