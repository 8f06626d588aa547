/**
 * The console backend for a remote ensemble. It supports what a client session and four-letter words allow,
 * and rejects commands that require members managed by Muster.
 */
import {
  type CommandInput,
  type CommandName,
  type CommandOutput,
  isCommandName,
  isWriteCommand,
  parseInput,
} from '../api/commands.ts';
import type { ZnodeNature } from '../api/tree-listing.ts';
import type { View } from '../api/views.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { serverMessages } from '../base/i18n/messages/server.en.ts';
import { fail, ok } from '../base/result.ts';
import { znodeHandlers } from '../ops/znodes/client/handlers.ts';
import { openZnodesFeed } from '../ops/znodes/feeds.ts';
import type { Backend } from '../server/backend.ts';
import { connectionHandlers } from '../server/connection-handlers.ts';
import { apiFailure } from '../server/failures.ts';
import type { Handlers } from '../server/handlers.ts';
import type { ConsoleConnections, ConsoleNeighbours, Outcome } from '../server/ports.ts';
import type { Feed, FeedSink } from '../server/subscription.ts';
import { throttledFeed, troubledFeed } from '../server/subscription.ts';
import { notOurs } from './refusals.ts';
import type { RemoteEnsemble } from './remote-ensemble.ts';
import type { RemoteTree } from './remote-tree.ts';
import { tooOld } from './server-versions.ts';

export interface RemoteSources {
  readonly ensemble: RemoteEnsemble;
  readonly tree: RemoteTree;
  readonly neighbours: ConsoleNeighbours;
  readonly connections: ConsoleConnections;
}

function remoteHandlers(sources: RemoteSources): Handlers {
  const { ensemble, tree, connections, neighbours } = sources;
  return {
    ...connectionHandlers(connections, neighbours),
    ...znodeHandlers(ensemble.znodes),
    'connection.protect': async (input) => ensemble.protect(input),
    // Clients use this command as a liveness check.
    'timeline.read': async () => ok([]),
    'words.read': async ({ member, word }) => {
      const answer = await ensemble.servers.ask(member, word);
      if (answer.ok) return answer;
      const { problem, words } = answer.error;
      return fail({
        ...apiFailure('refused', remoteMessages.queryFailed({ server: member, problem: words }), {
          problem,
        }),
        meaning: remoteMessages.queryFailedDetail,
        todo: remoteMessages.queryFailedAdvice,
      });
    },
    'znode.acls': (input) => readAcls(input, sources),
    'znode.create': (input) => createZnode(input, sources),
    'tree.children': (input) => listChildren(input, sources),
    'tree.natures': (input) => readNatures(input, sources),
    'tree.search': (input) => tree.search(input),
    'tree.survey': ({ paths }) => tree.survey(paths),
    'tree.begin': async (input) => tree.begin(input),
    'tree.progress': async (input) => tree.works.read(input),
    'tree.giveUp': async ({ id }) => tree.works.stop(id),
  };
}

export function remoteBackend(sources: RemoteSources): Backend {
  return {
    purpose: 'foreign',
    async execute({ name, input }) {
      if (!isCommandName(name))
        return fail(apiFailure('unknownCommand', serverMessages.unknownCommand({ name }), { name }));
      return run(name, { input, sources });
    },
    openFeed: (view, sink) => openFeed(view, { sources, sink }),
  };
}

async function run<Name extends CommandName>(
  name: Name,
  { input, sources }: { readonly input: unknown; readonly sources: RemoteSources },
): Outcome<CommandOutput<Name>> {
  const handler: Handlers[Name] = remoteHandlers(sources)[name];
  if (handler === undefined) return fail(notOurs(serverMessages.unsupportedCommand({ command: name })));
  if (sources.ensemble.protection === 'readOnly' && isWriteCommand(name))
    return fail(apiFailure('readOnly', remoteMessages.readOnlyConnection({ command: name }), { name }));
  const parsed = parseInput(name, input);
  return parsed.ok
    ? handler(parsed.value)
    : fail(apiFailure('invalidInput', serverMessages.invalidInput({ name, error: parsed.error }), { name }));
}

function openFeed(
  view: View,
  { sources, sink }: { readonly sources: RemoteSources; readonly sink: FeedSink },
): Feed {
  switch (view.kind) {
    case 'foreign':
      return throttledFeed(sink, sources.ensemble, () => ({
        view: 'foreign',
        foreign: sources.ensemble.view(),
      }));
    case 'changes': {
      const version = sources.ensemble.lacks('lastingWatches');
      if (version !== null) return troubledFeed(sink, tooOld('lastingWatches', version));
      return openZnodesFeed(view, { znodes: sources.ensemble.znodes, sink });
    }
    case 'znode':
    case 'children':
      return openZnodesFeed(view, { znodes: sources.ensemble.znodes, sink });
    default:
      return troubledFeed(sink, notOurs(remoteMessages.unsupportedView));
  }
}

async function createZnode(
  input: CommandInput<'znode.create'>,
  { ensemble }: RemoteSources,
): Outcome<CommandOutput<'znode.create'>> {
  const isLeftover = input.mode === 'container' || typeof input.mode === 'object';
  const version = isLeftover ? ensemble.lacks('leftovers') : null;
  return version === null ? ensemble.znodes.create(input) : fail(tooOld('leftovers', version));
}

/** A stat identifies ephemeral znodes only, not containers or TTL znodes. */
function natureOf(ephemeralOwner: string | undefined): ZnodeNature | null {
  if (ephemeralOwner === undefined || ephemeralOwner === '0') return null;
  return { kind: 'ephemeral', ttlMs: null, owner: null };
}

async function listChildren(
  input: CommandInput<'tree.children'>,
  { ensemble }: RemoteSources,
): Outcome<CommandOutput<'tree.children'>> {
  const listing = await ensemble.znodes.listing(input);
  if (!listing.ok) return listing;
  const children = listing.value.children.map((child) => ({
    ...child,
    nature: natureOf(child.stat?.ephemeralOwner),
  }));
  return ok({ ...listing.value, children });
}

async function readNatures(
  { paths }: CommandInput<'tree.natures'>,
  { ensemble }: RemoteSources,
): Outcome<CommandOutput<'tree.natures'>> {
  const stats = await Promise.all(paths.map((path) => ensemble.znodes.stat({ path })));
  return ok(stats.map((found) => (found.ok ? natureOf(found.value.stat.ephemeralOwner) : null)));
}

async function readAcls(
  { paths }: CommandInput<'znode.acls'>,
  { ensemble }: RemoteSources,
): Outcome<CommandOutput<'znode.acls'>> {
  const read = await Promise.all(paths.map((path) => ensemble.znodes.acl({ path })));
  return ok(read.map((known) => (known.ok ? known.value.acl : null)));
}
