/** Selects the engine of a drill and applies the drill's overrides for it. */

import type { EngineName } from '#api/engine/engines.ts';
import { withMemberNoun } from '#api/engine/member-noun.ts';
import type { Drill } from './drill-file.ts';

/** The drill as it runs on one of its engines, which is then its only engine. */
export function drillOnEngine(drill: Drill, engine: EngineName = drill.engines[0]): Drill {
  const merged = withNounOf(engine, Object.assign({}, drill, drill.overrides[engine]));
  return {
    ...merged,
    autopilot: merged.autopilot ?? undefined,
    decision: merged.decision ?? undefined,
    engines: [engine],
    overrides: {},
  };
}

/**
 * The texts of a drill are templates, whose variables are inserted later. Those in both languages get the engine's noun
 * for a member. A text in one language is its author's, and stays as it is.
 */
function withNounOf<Value>(engine: EngineName, value: Value): Value {
  const visit = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(visit);
    if (typeof part !== 'object' || part === null) return part;
    const isText = 'en' in part && 'zh' in part;
    const adapt = (field: unknown) => (isText ? withMemberNoun(String(field), engine) : visit(field));
    return Object.fromEntries(Object.entries(part).map(([name, field]) => [name, adapt(field)]));
  };
  return engine === 'zookeeper' ? (visit(value) as Value) : value;
}

/** The first engine that runs all the drills, or else the default of the first drill. */
export function commonEngine(drills: readonly Drill[]): EngineName {
  const candidates = drills[0]?.engines ?? (['raft'] as const);
  return (
    candidates.find((engine) => drills.every(({ engines }) => engines.includes(engine))) ?? candidates[0]
  );
}
