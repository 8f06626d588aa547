/** Command handlers for the clients of a local ensemble and their requests. A drill shows them too. */

import type { Handlers } from '#control/console-server/handlers.ts';
import type { ClientService } from '../client-history/client-service.ts';
import { describeClient, describeDrillClient } from './describe-client.ts';
import { groupRequests } from './group-requests.ts';
import { listClients } from './list-clients.ts';
import { listFiredWatches } from './list-fired-watches.ts';
import { listRequests } from './list-requests.ts';
import type { RequestContext } from './request-filter.ts';
import { traceWrite } from './trace-write.ts';

export function requestContext(clients: ClientService): RequestContext {
  return { clients, describe: clients.source.isDrill ? describeDrillClient : describeClient };
}

/** A reset replaces the clients, so each command looks them up. */
export function requestHandlers(accounts: { readonly clients: ClientService }) {
  const context = () => requestContext(accounts.clients);
  return {
    'client.list': async (input) => listClients(context(), input),
    'watch.fired': async (input) => listFiredWatches(context(), input),
    'request.list': async (input) => listRequests(context(), input),
    'request.groups': async (input) => groupRequests(context(), input),
    'request.trace': async (input) => traceWrite(context(), input),
  } satisfies Handlers;
}
