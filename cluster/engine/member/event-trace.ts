/** Forwards selected trace events to the supervisor. */
import { memberEventKinds } from '#api/history/events.ts';
import type { MemberEvent } from '#engine/member/protocol/member-messages.ts';
import type { Trace } from '#engine/ports/trace.ts';

type Facts = MemberEvent['facts'];

export interface TraceListener {
  event(event: MemberEvent): void;
  /**
   * The role, leader, vote or serving state changed. Call `then` after sending a report, so that the list of events
   * event does not precede the state that it describes.
   */
  stateChanged(then: () => void): void;
}

/** These events trigger an immediate report, so that the console shows every step of an election. */
const stateChangeEvents: ReadonlySet<string> = new Set(['roleChanged', 'voted', 'serving']);

/** Writes all events to `trace` and passes the selected ones to `listener`. */
export function watchTrace(trace: Trace, listener: TraceListener): Trace {
  return {
    emit: (level, event, facts = {}) => {
      writeLine(trace, [level, event, facts]);
      const ensembleEvent = eventOf(level === 'debug' ? 'info' : level, event, facts);
      const notify = () => void (ensembleEvent !== null && listener.event(ensembleEvent));
      if (stateChangeEvents.has(event)) listener.stateChanged(notify);
      else notify();
    },
  };
}

/** A logging failure, such as a full disk, must not stop the member. */
function writeLine(trace: Trace, line: Parameters<Trace['emit']>): void {
  try {
    trace.emit(...line);
  } catch (failure) {
    process.stderr.write(`${JSON.stringify(line)} could not be logged: ${String(failure)}\n`);
  }
}

function eventOf(level: MemberEvent['level'], event: string, facts: Facts): MemberEvent | null {
  if (event === 'roleChanged') return roleEvent(facts);
  const match = memberEventKinds.find((kind) => kind === event);
  return match === undefined ? null : { kind: match, level, facts };
}

/** Ignores changes of only the term or leader, which the supervisor derives from reports. */
function roleEvent(facts: Facts): MemberEvent | null {
  const { role = null, before = null, term = null } = facts;
  if (role === before) return null;
  if (role === 'leader') return { kind: 'memberBecameLeader', level: 'info', facts: { term } };
  if (before === 'leader') return { kind: 'memberSteppedDown', level: 'warn', facts: { term } };
  // A pre-vote does not count as an election.
  return role === 'candidate' ? { kind: 'electionStarted', level: 'info', facts: { term } } : null;
}
