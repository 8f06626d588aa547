/** A two-column list of names and values. */
import type { ReactNode } from 'react';
import { classNames } from './class-names.ts';

export interface Fact {
  readonly name: string;
  readonly value: ReactNode;
  /** Use for ids, paths and hex values. */
  readonly mono?: boolean;
}

export function FactList(props: { readonly facts: readonly Fact[]; readonly className?: string }) {
  return (
    <dl
      className={classNames('grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1 text-sm', props.className)}
    >
      {props.facts.map(({ name, value, mono }) => (
        <div key={name} className="contents">
          <dt className="whitespace-nowrap text-ink-3">{name}</dt>
          <dd className={classNames('min-w-0 break-words', mono === true && 'font-mono text-xs leading-5')}>
            {value}
          </dd>
        </div>
      ))}
    </dl>
  );
}
