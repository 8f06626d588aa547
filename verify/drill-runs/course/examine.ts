/** Step 1 of the routine, and what a reader takes from its output. */
import { shellQuote } from '#base/command-text.ts';
import { type TaughtCommand, taughtCommands } from '#drills/course/taught-commands.ts';

/** A list stands for several words. */
export type Placeholders = Readonly<Record<string, string | readonly string[]>>;

export const commandLine = (name: TaughtCommand, placeholders: Placeholders): string =>
  taughtCommands[name].replace(/[A-Z]+/g, (word) =>
    [placeholders[word] ?? word].flat().map(shellQuote).join(' '),
  );

export interface Shell {
  /** Returns what the screen shows after a command. */
  type(name: TaughtCommand, placeholders?: Placeholders): Promise<string>;
}

export interface Disk {
  /** The words after `Last:`. */
  readonly ids: readonly string[];
  /** The highest zxid among them. */
  readonly lastZxid: number;
  /** The whole output of `zk_last`. */
  readonly last: string;
}

export interface Examined<Own extends Shell = Shell> extends Disk {
  readonly shell: Own;
  readonly mode: string | undefined;
  readonly hasFailed: boolean;
  /** The output of `zk_ask`. */
  readonly answer: string;
  /** The errors and the warnings in its log. */
  readonly errors: string;
  readonly myid: number;
  readonly voters: readonly string[];
}

export const answerIn = (output: string) =>
  (['yes', 'no', 'unknown'] as const).find((it) => new RegExp(`^Answer: ${it} `, 'm').test(output));
export const modeIn = (answer: string): string | undefined =>
  /^Mode: (leader|follower|observer|standalone)/m.exec(answer)?.[1];
export const isLeader = ({ mode }: Pick<Examined, 'mode'>): boolean =>
  mode === 'leader' || mode === 'standalone';
export const zxidText = (zxid: number): string => `0x${zxid.toString(16)}`;

export async function examine<Own extends Shell>(shell: Own, type: Shell['type']): Promise<Examined<Own>> {
  const [answer, errors, configuration] = [
    await type('ask'),
    await type('readLog'),
    await type('serverList'),
  ];
  const last = await type('last');
  return {
    shell,
    mode: modeIn(answer),
    hasFailed: answerIn(answer) !== 'yes' || answerIn(last) === 'no',
    answer,
    errors,
    myid: Number(/myid:(.*)/.exec(configuration)?.[1]),
    voters: /^Voters: ([\d ]+) \(/m.exec(configuration)?.[1]?.split(' ') ?? [],
    ...diskIn(last),
  };
}

export function diskIn(last: string): Disk {
  const ids = last.match(/(?<=^Last: )\S+/gm) ?? [];
  return { ids, lastZxid: Math.max(0, ...ids.map((id) => Number(id.split(/[/@]/)[0]))), last };
}
