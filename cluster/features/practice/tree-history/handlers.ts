/** Command handlers for the past of a local ensemble and of drill runs. They name the clients that Muster has seen. */
import type { CommandInput, CommandName } from '#api/commands.ts';
import type { TreeChange } from '#api/tree/tree-history.ts';
import { parseId } from '#base/ids.ts';
import { ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import { findClients, type RequestContext } from '../requests/request-filter.ts';
import type { HistoryService } from './history-service.ts';

/** `folderOfRun` returns null if the run or its history is not kept. */
export function treeHistoryHandlers(
  history: HistoryService,
  {
    context,
    folderOfRun,
  }: { readonly context: () => RequestContext; readonly folderOfRun: (run: string) => string | null },
) {
  const ask = <Name extends CommandName>(
    name: Name,
    input: CommandInput<Name> & { readonly run?: string | undefined },
    at: string | null = null,
  ) => {
    const { run } = input;
    return run === undefined
      ? history.ask(name, input, at)
      : history.askRun({ run, folder: folderOfRun(run) }, name, input);
  };
  /** ZooKeeper logs an expiry as the end of the session. */
  const named = (change: TreeChange, run: string | undefined): TreeChange => {
    const { clients, describe } = context();
    const session = run === undefined ? clients.sessions.get(change.session ?? '') : undefined;
    if (session === undefined) return change;
    const isExpiry = change.operation === 'closeSession' && session.end?.kind === 'expired';
    return { ...change, client: describe(session.client), ...(isExpiry && { operation: 'expireSession' }) };
  };
  return {
    'history.read': (input) => ask('history.read', input),
    'history.locate': (input) => ask('history.locate', input),
    'history.znode': (input) => ask('history.znode', input, input.at),
    'history.children': (input) => ask('history.children', input, input.at),
    'history.send': (input) => ask('history.send', input, input.at),
    'history.table': (input) => ask('history.table', input, input.at),
    async 'history.changes'(input) {
      const { client, ...request } = input;
      const isName =
        client !== undefined && input.run === undefined && !(/^0x/i.test(client) && parseId(client));
      const found = isName ? findClients(context(), client) : null;
      if (found?.ok === false) return found;
      const sessions =
        found && context().clients.sessions.all.filter((it) => found.value.includes(it.client.current));
      const page = await ask(
        'history.changes',
        sessions ? { ...request, sessions: sessions.map(({ id }) => id) } : input,
      );
      return page.ok
        ? ok({ ...page.value, changes: page.value.changes.map((it) => named(it, input.run)) })
        : page;
    },
    async 'history.fate'(input) {
      const fate = await ask('history.fate', input);
      if (!fate.ok || fate.value.kind !== 'deleted') return fate;
      return ok({ ...fate.value, change: named(fate.value.change, input.run) });
    },
    'znode.history': (input) => history.ask('znode.history', input),
    'znode.getAt': (input) => history.ask('znode.getAt', input),
  } satisfies Handlers;
}
