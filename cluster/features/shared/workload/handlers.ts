/** Command handlers for the client workload. */

import { fail, ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import { gameDayErrors } from '#i18n/messages/game-day.en.ts';
import type { WorkloadService } from './workload-service.ts';

export function workloadHandlers(workload: WorkloadService) {
  return {
    'workload.start': async ({ path, ...request }) =>
      path === undefined ? workload.start(request) : fail(gameDayErrors.pathIsRemoteOnly()),
    'workload.stop': ({ permittedLosses }) => workload.stop(permittedLosses),
    'workload.refresh': async () => workload.refresh(),
    'workload.read': async () => ok(workload.view()),
    'workload.control': (action) => workload.control(action),
    'jars.read': async ({ profile }) => ok(workload.jars.read(profile)),
    'jars.download': ({ profile }) => workload.jars.download(profile),
    'jars.cancel': async () => {
      workload.jars.cancel();
      return ok(null);
    },
  } satisfies Handlers;
}
