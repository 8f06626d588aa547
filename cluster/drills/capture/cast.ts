/** Names the members of a failure by their roles, so that a run can choose others. */
import type { Drill } from '../drill-file.ts';
import type { FailureRecord } from './failure-record.ts';

const followerNames = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'];

export class Cast {
  readonly roles: Drill['roles'] = {};
  readonly #voters: readonly number[];
  readonly #leader: number;
  readonly #names = new Map<number, string>();
  readonly #added: number[] = [];

  constructor({ voters, leader }: Pick<FailureRecord, 'voters' | 'leader'>) {
    this.#voters = voters;
    this.#leader = leader;
  }

  /** A member that was added later gets the id that it will have in a run. */
  name(id: number): string | number {
    if (!this.#voters.includes(id)) {
      if (!this.#added.includes(id)) this.#added.push(id);
      return this.#voters.length + this.#added.indexOf(id) + 1;
    }
    const followers = Object.values(this.roles).filter((role) => role === 'follower').length;
    const name = this.#names.get(id) ?? (id === this.#leader ? 'leader' : (followerNames[followers] ?? ''));
    this.#names.set(id, name);
    this.roles[name] = id === this.#leader ? 'leader' : 'follower';
    return `$${name}`;
  }

  names(ids: readonly number[]): string[] {
    return ids.map((id) => String(this.name(id)));
  }

  /** Replaces the members in the input of a command. */
  substitute(input: Readonly<Record<string, unknown>>): Record<string, unknown> {
    return Object.fromEntries(
      Object.entries(input).map(([key, value]) => {
        if (['member', 'from', 'to', 'survivor'].includes(key) && typeof value === 'number')
          return [key, this.name(value)];
        const isNested = ['change', 'action'].includes(key) && typeof value === 'object' && value !== null;
        return [key, isNested ? this.substitute({ ...value }) : value];
      }),
    );
  }
}
