/**
 * Follows the statements of a shell script without running any. If the result of a condition is unknown, it follows
 * both sides and merges their states.
 */
import {
  type AndOr,
  type Case,
  type Command,
  type For,
  type If,
  type ParsedScript,
  type Pipeline,
  type PipelineNode,
  parse,
  type Redirection,
  type Statement,
  type While,
} from 'unbash';
import { runCommand } from './commands.ts';
import { type Condition, matches, testExpression } from './conditions.ts';
import { addNamedFiles, type ScriptFollower } from './programs.ts';
import { type Frame, pathIn, type Reading } from './reading.ts';
import {
  afterAny,
  type Ending,
  endWith,
  mapEnding,
  merge,
  mergeEndings,
  type Shell,
  unreachable,
  withVariable,
} from './state.ts';
import { concat, known, literal, mapValue, undecided, union, type Value, wildcard } from './values.ts';
import { Expansion } from './words.ts';

type Node = PipelineNode | AndOr | If['then'];

const commandsMax = 50_000;
const depthMax = 24;
const iterationsMax = 64;

const standardStream = /^(?:\d|-|\/dev\/(?:null|stdout|stderr))$/;

/** A command fails without running if one of its files cannot be opened. */
const opensFile = (redirections: readonly Redirection[]) =>
  redirections.some((it) => it.type === 'Redirect' && !standardStream.test(it.target?.value ?? ''));

export class ScriptReader implements ScriptFollower {
  readonly reading: Reading;
  #commandCount = 0;

  constructor(reading: Reading) {
    this.reading = reading;
  }

  followText(text: string, frame: Frame, shell: Shell): Ending {
    const script = parse(text);
    if (script.errors?.length) {
      this.reading.addStep(frame, shell, [literal(text)]);
      this.reading.isComplete = false;
    }
    return this.#statements(script.commands, { ...frame, depth: frame.depth + 1 }, shell);
  }

  follow(node: Node, frame: Frame, shell: Shell | null): Ending {
    if (shell === null) return unreachable;
    this.#commandCount += 1;
    if (this.#commandCount > commandsMax || frame.depth > depthMax) {
      this.reading.withUnknownInputs.add(frame.file);
      return endWith(shell);
    }
    switch (node.type) {
      case 'Command':
        return this.#command(node, frame, shell);
      case 'CompoundList':
        return this.#statements(node.commands, frame, shell);
      case 'BraceGroup':
        return this.follow(node.body, frame, shell);
      case 'Subshell':
        return this.#subshell(frame, shell, (inner) => this.follow(node.body, inner, shell));
      case 'Redirected':
        return mergeEndings(
          this.follow(node.command, this.#redirect(node.redirects, frame, shell, null), shell),
          endWith(opensFile(node.redirects) ? shell : null, false),
        );
      case 'Pipeline':
        return this.#pipeline(node, frame, shell);
      case 'AndOr':
        return this.#andOr(node, frame, shell);
      case 'If':
        return this.#if([node, ...node.elif], node.else, frame, shell);
      case 'Case':
        return this.#case(node, frame, shell);
      case 'For':
        return this.#for(node, frame, shell);
      case 'While':
        return this.#while(node, frame, shell);
      case 'Function': {
        const functions = new Map(shell.functions).set(node.name.value, {
          body: node.body,
          file: frame.file,
        });
        // A function can replace a command of a script that has not changed.
        this.reading.addStep(frame, shell, [literal(`${node.name.value}()`)], true);
        return endWith({ ...shell, functions }, true);
      }
      case 'TestCommand':
        if (!frame.isBash) this.reading.addStep(frame, shell, [literal('[[')]);
        return this.decide(
          testExpression(node.expression, this.reading, this.#words(frame, shell)),
          shell,
          frame,
        );
      case 'ArithmeticCommand': {
        // Only `(( VARIABLE ))` is worked out.
        const value = shell.variables.get(node.body.trim());
        const number = /^\d+$/.exec(known(value) ?? '')?.[0];
        if (value !== undefined && number !== undefined && frame.isBash)
          return this.decide({ result: Number(number) !== 0, origins: value.origins }, shell, frame);
        this.reading.addStep(frame, shell, [literal(node.type)]);
        return endWith(shell);
      }
      default:
        this.reading.addStep(frame, shell, [literal(node.type)]);
        this.reading.withUnknownInputs.add(frame.file);
        return endWith(shell);
    }
  }

  decide({ result, origins: own }: Condition, shell: Shell, { file }: Frame): Ending {
    const origins = result === undefined ? union(own, this.reading.changeOf(file, undecided)) : own;
    return endWith(origins.size === 0 ? shell : { ...shell, control: union(shell.control, origins) }, result);
  }

  #statements(statements: readonly Statement[], frame: Frame, start: Shell): Ending {
    let ending = endWith(start, true);
    for (const { command, background } of statements) {
      const before = afterAny(ending);
      if (before === null) break;
      const shell = before.control === start.control ? before : { ...before, control: start.control };
      if (background) {
        this.#subshell({ ...frame, isInBackground: true }, shell, (inner) =>
          this.follow(command, inner, shell),
        );
        ending = endWith(shell, true);
        continue;
      }
      ending = this.follow(command, frame, shell);
      // With `set -e`, a command that certainly fails ends the shell.
      const isFatal = shell.options.has('e') && !frame.isCondition && command.type === 'Command';
      if (isFatal && ending.succeeded === null) {
        frame.exits.push(ending);
        return unreachable;
      }
    }
    return ending;
  }

  /** Only the output and the exit status leave a subshell. */
  #subshell(frame: Frame, shell: Shell, follow: (frame: Frame) => Ending): Ending {
    const exits: Ending[] = [];
    const ending = follow({ ...frame, exits, returns: exits });
    return mapEnding(mergeEndings(ending, ...exits), ({ output, control }) => ({
      ...shell,
      output,
      control,
    }));
  }

  #words(frame: Frame, shell: Shell): Expansion {
    const substitute = (script: ParsedScript, at: Shell): Value => {
      const start = { ...at, output: literal('') };
      const ending = this.#subshell({ ...frame, isCaptured: true, isCondition: true }, start, (inner) =>
        this.#statements(script.commands, inner, start),
      );
      return mapValue(afterAny(ending)?.output ?? literal(wildcard), (text) => text.replace(/\n+$/, ''));
    };
    return new Expansion(this.reading, { frame, shell }, substitute);
  }

  #pipeline({ commands, prefixes }: Pipeline, frame: Frame, shell: Shell): Ending {
    let [input, ending] = [frame.input, unreachable];
    for (const command of commands) {
      const isLast = command === commands.at(-1);
      const start = isLast ? shell : { ...shell, output: literal('') };
      const own = { ...frame, input, isCaptured: !isLast || frame.isCaptured === true };
      ending =
        commands.length === 1
          ? this.follow(command, { ...own, isCondition: true }, start)
          : this.#subshell(own, start, (inner) => this.follow(command, inner, start));
      input = afterAny(ending)?.output;
    }
    const isNegated = prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1;
    return isNegated ? { succeeded: ending.failed, failed: ending.succeeded } : ending;
  }

  #andOr({ commands, operators }: AndOr, frame: Frame, shell: Shell): Ending {
    let ending = endWith(shell, true);
    for (const [index, command] of commands.entries()) {
      const own = index < operators.length ? { ...frame, isCondition: true } : frame;
      const { succeeded, failed } = ending;
      ending =
        operators[index - 1] === '||'
          ? mergeEndings(endWith(succeeded, true), this.follow(command, own, failed))
          : mergeEndings(endWith(failed, false), this.follow(command, own, succeeded));
    }
    return ending;
  }

  #if(
    arms: readonly Pick<If, 'clause' | 'then'>[],
    otherwise: If['else'],
    frame: Frame,
    start: Shell,
  ): Ending {
    const endings: Ending[] = [];
    let shell: Shell | null = start;
    for (const arm of arms) {
      const { succeeded, failed } = this.follow(arm.clause, { ...frame, isCondition: true }, shell);
      endings.push(this.follow(arm.then, frame, succeeded));
      shell = failed;
    }
    return mergeEndings(...endings, otherwise ? this.follow(otherwise, frame, shell) : endWith(shell, true));
  }

  #case({ word, items }: Case, frame: Frame, start: Shell): Ending {
    const words = this.#words(frame, start);
    const value = words.text(word);
    const endings: Ending[] = [];
    let shell: Shell | null = start;
    for (const { pattern, body, terminator = ';;' } of items) {
      let matched: Shell | null = null;
      for (const one of pattern) {
        const tested: Ending =
          shell === null ? unreachable : this.decide(matches(value, words.pattern(one)), shell, frame);
        [matched, shell] = [merge(matched, tested.succeeded), tested.failed];
      }
      if (matched !== null && terminator !== ';;') this.reading.withUnknownInputs.add(frame.file);
      endings.push(this.follow(body, frame, matched));
    }
    return mergeEndings(...endings, endWith(shell, true));
  }

  /** Returns the state for the next iteration. */
  #iterate(body: Node, frame: Frame, shell: Shell | null, breaks: Shell[]): Shell | null {
    const continues: Shell[] = [];
    return merge(afterAny(this.follow(body, { ...frame, loop: { breaks, continues } }, shell)), ...continues);
  }

  #for({ name, wordlist, body }: For, frame: Frame, start: Shell): Ending {
    const words = this.#words(frame, start);
    const breaks: Shell[] = [];
    let shell: Shell | null = start;
    for (const value of wordlist?.flatMap((word) => words.fields(word)) ?? start.parameters) {
      const after = this.#iterate(body, frame, shell && withVariable(shell, name.value, value), breaks);
      // An unknown word can stand for no element.
      shell = known(value) === undefined ? merge(shell, after) : after;
    }
    return endWith(merge(shell, ...breaks));
  }

  #while({ kind, clause, body }: While, frame: Frame, start: Shell): Ending {
    const ends: Shell[] = [];
    let shell: Shell | null = start;
    let remaining = iterationsMax;
    for (; shell !== null && remaining > 0; remaining -= 1) {
      const { succeeded, failed } = this.follow(clause, { ...frame, isCondition: true }, shell);
      const [inside, after] = kind === 'while' ? [succeeded, failed] : [failed, succeeded];
      if (after !== null) ends.push(after);
      shell = this.#iterate(body, frame, inside, ends);
      // It is unknown when this loop ends. One more iteration shows which variables it changes.
      if (ends.length > 0 && shell !== null) {
        this.reading.addStep(frame, shell, [literal(kind)]);
        remaining = Math.min(remaining, 2);
      }
    }
    return endWith(merge(...ends));
  }

  /** The files of a Java command are checked as its `outputs`. For any other, writing a file is a step. */
  #redirect(
    redirections: readonly Redirection[],
    frame: Frame,
    shell: Shell,
    outputs: Value[] | null,
  ): Frame {
    const words = this.#words(frame, shell);
    let result = frame;
    for (const redirection of redirections) {
      const word =
        redirection.type === 'HereDoc'
          ? { ...redirection.body, type: 'Word' as const, value: redirection.body.text }
          : redirection.target;
      const target = word ? words.text(word) : literal(wildcard);
      const { operator, descriptor } = redirection;
      const isOutput = operator.includes('>');
      if (!isOutput) result = { ...result, input: redirection.type === 'Redirect' ? undefined : target };
      else if (descriptor?.type !== 'FileDescriptor' || descriptor.value === 1)
        result = { ...result, isCaptured: false };
      if (standardStream.test(known(target) ?? '')) continue;
      if (!isOutput) addNamedFiles(this, [target], frame, shell);
      if (isOutput && outputs !== null) outputs.push(target);
      else this.reading.addStep(frame, shell, [concat([literal(operator), target])], !isOutput);
    }
    return result;
  }

  #command({ name, prefix, args, redirects }: Command, frame: Frame, start: Shell): Ending {
    const words = this.#words(frame, start);
    const fields = (name ? [name, ...args] : []).flatMap((it) =>
      it.type === 'Word' ? words.fields(it) : [],
    );
    const assigned = [...prefix, ...args].filter((it) => it.type === 'Assignment');
    const before = words.shell;
    for (const assignment of assigned) words.assign(assignment);
    const outputs: Value[] = [];
    const own = this.#redirect(redirects, frame, before, outputs);
    const launchCount = this.reading.launches.length;
    const paths = outputs.flatMap(({ texts }) => texts.map((text) => pathIn(before, text)));
    const ending = runCommand(this, {
      words: fields,
      assigned: assigned.map((it) => it.name),
      frame: { ...own, outputs: [...(frame.outputs ?? []), ...paths] },
      shell: words.shell,
      before,
    });
    if (this.reading.launches.length === launchCount)
      for (const output of outputs) this.reading.addStep(frame, before, [literal('>'), output]);
    return mergeEndings(ending, endWith(opensFile(redirects) ? before : null, false));
  }
}
