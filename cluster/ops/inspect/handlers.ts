/** Command handlers for logs, sessions and watches. */
import type { Handlers } from '../../server/handlers.ts';
import type { Znodes } from '../../server/ports.ts';
import type { LookDesk } from './inspection-service.ts';

export function inspectionHandlers(looks: LookDesk, znodes: Znodes) {
  return {
    'znode.acls': (input) => looks.readAcls(input),
    'log.search': (input) => looks.searchLog(input),
    'log.find': (input) => looks.findInLog(input),
    'session.list': (input) => looks.listSessions(input, znodes.session),
    'session.show': (input) => looks.showSession(input, znodes.session),
    'session.expire': (input) => looks.expireSession(input),
    'watch.list': (input) => looks.listWatches(input),
  } satisfies Handlers;
}
