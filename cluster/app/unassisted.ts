/** Withholds causes and recommendations from every client of an unassisted drill. */

import { unassistedEnsemble, unassistedEvent, unassistedScan } from '#api/drills/unassisted.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { fail, ok } from '#base/result.ts';
import type { Scope } from '#base/scope.ts';
import type { AllHandlers } from '#control/console-server/handlers.ts';
import type { ConsoleSupervisor } from '#control/console-server/ports.ts';
import { EventHistory } from '#control/supervisor/event-history.ts';
import { drillsErrors, drillsMessages } from '#i18n/messages/drills.en.ts';

/** The source of all views, metrics and recordings that the operator can read. */
export function unassistedSupervisor(supervisor: ConsoleSupervisor, scope: Scope): ConsoleSupervisor {
  // A separate history has no gaps in its sequence numbers.
  const eventHistory = new EventHistory({ nowMs: Date.now });
  const forward = (event: EnsembleEvent) => {
    const visible = unassistedEvent(event);
    if (visible !== null) eventHistory.add(visible, event.atMs);
  };
  supervisor.events(0).forEach(forward);
  scope.add(supervisor.onEvent(forward));
  return {
    view: () => unassistedEnsemble(supervisor.view()),
    onChange: (listener) => supervisor.onChange(listener),
    events: (after) => eventHistory.after(after),
    onEvent: (listener) => eventHistory.subscribe(listener),
    async operate(member, operation) {
      const outcome = await supervisor.operate(member, operation);
      const isStart = operation === 'start' || operation === 'restart';
      if (outcome.ok || !isStart || outcome.error.code !== 'operationFailed') return outcome;
      return fail({
        code: outcome.error.code,
        what: drillsMessages.memberDidNotStart({ member }),
        meaning: '',
        todo: drillsMessages.readProcessLog({ member }),
        facts: { member },
      });
    },
    workload: supervisor.workload,
    planAction: (request) => supervisor.planAction(request),
    runAction: (request) => supervisor.runAction(request),
    readLog: (input) => supervisor.readLog(input),
  };
}

/** Applies to clients only, because a drill's scripts may use `$scan.recommended`. */
export function unassistedHandlers(handlers: AllHandlers): AllHandlers {
  const refuse = async () => fail(drillsErrors.unavailableUnassisted());
  return {
    ...handlers,
    'autopilot.set': refuse,
    // A diagnosis of files in a shell cannot be prevented, so it is recorded.
    'drill.assist': (input) => (input.incident === undefined ? handlers['drill.assist'](input) : refuse()),
    'drill.source': refuse,
    'recovery.next': async () => ok(null),
    'recovery.choices': async () => ok(null),
    'drill.show': (input) =>
      input.spoilers ? refuse() : handlers['drill.show']({ ...input, unassisted: true }),
    'recovery.inspect': async (input) => {
      const scan = await handlers['recovery.inspect'](input);
      return scan.ok ? ok(unassistedScan(scan.value)) : scan;
    },
    'recovery.plan': async (input) => {
      const preview = await handlers['recovery.plan'](input);
      return preview.ok ? ok({ ...preview.value, scan: unassistedScan(preview.value.scan) }) : preview;
    },
  };
}
