/** The options of `muster test`, and the command line that repeats one of its rounds. */

import { connectPlaceholder } from '../../api/faults/application-tests.ts';
import { shellQuote } from '../../base/command-text.ts';
import { musterCommand } from '../../control/console-server/invocation.ts';
import type { EngineOptions } from '../ensemble/engine-options.ts';
import type { FormatOptions } from '../shared/outcome.ts';

export interface TestOptions extends FormatOptions, EngineOptions {
  readonly instances?: number;
  readonly import?: string;
  readonly only?: string;
  readonly restart?: true;
  readonly probe?: string;
  readonly timeout?: number;
  readonly junit?: string;
  readonly report?: string;
}

export function repeatCommand(round: string, command: readonly string[], options: TestOptions): string {
  const values = {
    only: round,
    engine: options.engine,
    'zookeeper-home': options.zookeeperHome,
    instances: options.instances,
    import: options.import,
    probe: options.probe,
    timeout: options.timeout && `${options.timeout}ms`,
  };
  const words = [
    ...Object.entries(values).flatMap(([name, value]) =>
      value === undefined ? [] : [`--${name}`, String(value)],
    ),
    ...(options.fetch ? ['--fetch'] : []),
    ...(options.restart ? ['--restart'] : []),
    '--',
    ...command,
  ];
  return `${musterCommand()} test ${words.map((word) => (word === connectPlaceholder ? word : shellQuote(word))).join(' ')}`;
}
