/** Determines from the supervisor's view whether the ensemble can serve clients. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiErrorCode } from '#api/errors.ts';
import { majorityOf } from '#base/majority.ts';
import type { Stop } from '#base/scope.ts';
import type { ConsoleSupervisor } from '#control/console-server/ports.ts';

/** An election normally takes about half a second. */
const electionGraceMs = 2_000;

export type QuorumSource = Pick<ConsoleSupervisor, 'view' | 'onChange'>;

export interface ServingEnsemble {
  /** The connect string. Empty while no member is serving. */
  connect(): string;
  onChange(listener: () => void): Stop;
  /** Resolves to false if the ensemble cannot serve requests. */
  waitUntilServing(): Promise<boolean>;
  /** The error code that currently best explains a missing response. */
  timeoutCode(): Extract<ApiErrorCode, 'deadline' | 'noQuorum' | 'unreachable'>;
}

export function supervisedEnsemble(source: QuorumSource): ServingEnsemble {
  return {
    connect: () => source.view().connect,
    onChange: (listener) => source.onChange(listener),
    waitUntilServing: () => waitForQuorum(source),
    timeoutCode: () => (mayHaveQuorum(source.view()) ? 'deadline' : 'noQuorum'),
  };
}

function mayHaveQuorum({ health }: EnsembleView): boolean {
  return health.level === 'healthy' || health.level === 'degraded' || health.unresponsive !== undefined;
}

/** Resolves to whether there may be a quorum. Waits for an election only if enough voters are running. */
export function waitForQuorum(source: QuorumSource): Promise<boolean> {
  if (mayHaveQuorum(source.view())) return Promise.resolve(true);
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      unsubscribe();
      resolve(mayHaveQuorum(source.view()));
    };
    const check = (): void => {
      const view = source.view();
      if (mayHaveQuorum(view) || !mayElect(view)) finish();
    };
    const timer = setTimeout(finish, electionGraceMs);
    const unsubscribe = source.onChange(check);
    check();
  });
}

function mayElect({ members }: EnsembleView): boolean {
  const voters = members.filter(({ membership }) => membership === 'voter');
  const running = voters.filter(({ process }) => process.kind === 'up' || process.kind === 'starting');
  return running.length >= majorityOf(voters.length);
}
