/** Commands of who looks through the tree: their part of the table in execute.ts. */
import type { CommandInput, CommandOutput } from '../../api/commands.ts';
import type { treeBrowsingCommands } from '../../api/tree-browsing-commands.ts';
import type { Sources } from '../../app/feeds.ts';
import { ok } from '../../base/result.ts';
import type { Outcome } from '../../server/ports.ts';
import { decodeBytes, encodeBytes } from './client/znode-convert.ts';

type Name = keyof typeof treeBrowsingCommands;

export const treeHandlers: {
  readonly [Each in Name]: (input: CommandInput<Each>, sources: Sources) => Outcome<CommandOutput<Each>>;
} = {
  'tree.children': listChildren,
  'tree.natures': async ({ paths }, { supervisor }) => {
    const natures = await supervisor.looks.describeZnodes(paths);
    return natures.ok ? ok([...natures.value]) : natures;
  },
  'tree.search': (input, { supervisor }) => supervisor.backups.tree.search(input),
  'tree.survey': ({ paths }, { supervisor }) => supervisor.backups.tree.survey(paths),
  'tree.planCopy': (input, { supervisor }) => supervisor.backups.tree.planCopy(input),
  'tree.begin': async (input, { supervisor }) => supervisor.backups.tree.begin(input),
  'tree.progress': async (input, { supervisor }) => supervisor.backups.tree.works.read(input),
  'tree.giveUp': async ({ id }, { supervisor }) => supervisor.backups.tree.works.stop(id),
  'tree.pack': (input, { supervisor }) => supervisor.backups.pack(input),
  'tree.openFile': ({ name }, { supervisor }) => supervisor.backups.tree.files.open(name),
  'tree.writeFile': ({ file, at, data }, { supervisor }) =>
    supervisor.backups.tree.files.write(file, { at, data: decodeBytes(data) }),
  'tree.readFile': async ({ file, at }, { supervisor }) => {
    const read = await supervisor.backups.tree.files.read(file, at);
    if (!read.ok) return read;
    return ok({ data: encodeBytes(read.value.data), sizeBytes: read.value.sizeBytes });
  },
};

/** The stats come through the session of the console, the natures from a member: a list without them is one, too. */
async function listChildren(
  input: CommandInput<'tree.children'>,
  { znodes, supervisor }: Sources,
): Outcome<CommandOutput<'tree.children'>> {
  const listing = await znodes.listing(input);
  if (!listing.ok) return listing;
  const { path, children } = listing.value;
  const above = path === '/' ? '' : path;
  const paths = children.map(({ name }) => `${above}/${name}`);
  const natures = await supervisor.looks.describeZnodes(paths);
  const natureAt = (at: number) => (natures.ok ? (natures.value[at] ?? null) : null);
  return ok({
    ...listing.value,
    children: children.map((child, at) => ({ ...child, nature: natureAt(at) })),
  });
}
