/** Command handlers for operations on the subtrees of a local ensemble. */
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { Outcome } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type { Znodes } from '#control/console-server/ports.ts';
import { type SessionOperations, transferHandlers } from '#features/shared/znodes/handlers.ts';
import { remoteTreeErrors } from '#i18n/messages/remote-tree.en.ts';
import type { InspectionService } from '../inspect/inspection-service.ts';
import type { TreeService } from './tree-service.ts';

const remoteOnly = async () => fail(remoteTreeErrors.remoteOnly());

export function treeHandlers(
  tree: TreeService,
  inspection: InspectionService,
  { znodes, session }: { readonly znodes: Znodes; readonly session: SessionOperations },
) {
  return {
    'tree.children': (input) => listChildren(input, znodes, inspection),
    'tree.natures': async ({ paths }) => {
      const types = await inspection.storage.describeZnodes(paths, async (path) => {
        const stat = await znodes.stat({ path });
        return !stat.ok && stat.error.code === 'noNode';
      });
      return types.ok ? ok([...types.value]) : types;
    },
    'tree.search': (input) => tree.search(input),
    'tree.scan': ({ paths }) => tree.scan(paths),
    'tree.planCopy': (input) => tree.planCopy(input),
    'znode.delete': async (input) => {
      const removed = await znodes.remove(input);
      return removed.ok ? tree.noteDeletion([input.path]) : removed;
    },
    'tree.begin': async (input) => {
      const noted = input.kind === 'delete' ? tree.noteDeletion(input.paths) : null;
      if (noted?.ok === false) return noted;
      if (input.kind !== 'delete' || !input.inSession || input.withBackup) return tree.start(input);
      return ok(
        tree.tasks.start(async (reporter) => {
          const deleted = await session.deleteSubtrees(input, reporter);
          return deleted.ok ? ok({ kind: 'delete', backup: null, ...deleted.value }) : deleted;
        }),
      );
    },
    'tree.progress': async (input) => tree.tasks.read(input),
    'tree.giveUp': async ({ id }) => tree.tasks.stop(id),
    'tree.read': async (input) => {
      if (input.kind === 'usage') return tree.measure(input);
      return input.kind === 'planAcl'
        ? ok(tree.tasks.start((reporter) => session.planAcls(input, reporter)))
        : remoteOnly();
    },
    'tree.setAcls': async (change) => ok(tree.tasks.start((reporter) => session.setAcls(change, reporter))),
    'tree.padLog': remoteOnly,
    'tree.limitRate': remoteOnly,
    'undo.list': remoteOnly,
    'undo.plan': remoteOnly,
    'undo.value': remoteOnly,
    'undo.forget': remoteOnly,
    ...transferHandlers(tree.files),
  } satisfies Handlers;
}

/** Stats come from the console's session and znode types from a member. The types are optional. */
async function listChildren(
  input: CommandInput<'tree.children'>,
  znodes: Znodes,
  inspection: InspectionService,
): Outcome<CommandOutput<'tree.children'>> {
  const listing = await znodes.listing(input);
  if (!listing.ok) return listing;
  const { path, children } = listing.value;
  const prefix = path === '/' ? '' : path;
  const paths = children.map(({ name }) => `${prefix}/${name}`);
  const types = await inspection.storage.describeZnodes(paths);
  const typeAt = (index: number) => (types.ok ? (types.value[index] ?? null) : null);
  return ok({
    ...listing.value,
    children: children.map((child, index) => ({ ...child, nature: typeAt(index) })),
  });
}
