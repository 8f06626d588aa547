/** Creates the reasons against a restart. */
import type { RestartObstacle } from '#api/outage/restart-check.ts';
import type { DisplayText } from '#i18n/message.ts';

export type Obstacles = readonly RestartObstacle[];

/** A placeholder in the settings of an obstacle for the settings that Muster cannot see. */
export const anySetting = '*';

type Details = Omit<RestartObstacle, 'kind' | 'safe' | 'what' | 'isConfirmable'>;

export function obstaclesOfKind(kind: RestartObstacle['kind']) {
  const create =
    (safe: RestartObstacle['safe'], isConfirmable: boolean) =>
    (what: DisplayText, more?: Details): Obstacles => [{ kind, safe, what, isConfirmable, ...more }];
  return {
    unsafe: create('no', false),
    unknown: create('unknown', false),
    /** A change that may be intended, and whose effect only a start shows. */
    untested: create('unknown', true),
    unavoidable: create('no', true),
  };
}
