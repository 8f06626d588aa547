/** Answers the commands that read or export an opened state of copies. */
import type { CommandInput } from '#api/commands.ts';
import { hex } from '#base/ids.ts';
import { fail, ok } from '#base/result.ts';
import { writeBundle } from '#features/shared/tree-files/worker/write-bundle.ts';
import { loadedTreeHandlers } from '#features/shared/znodes/worker/tree-handlers.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { type OpenState, withWarnings } from './open-state.ts';

export function stateHandlers(state: OpenState) {
  const { tree, zxid } = state.loaded;
  return {
    ...loadedTreeHandlers(state.loaded),
    async 'tree.export'({ path, file }: Pick<CommandInput<'tree.export'>, 'path' | 'file'>) {
      if (tree.get(path) === undefined) return fail(copiesErrors.noZnode({ path, zxid: hex(zxid) }));
      const ensemble = state.comparison.scan.copies.map(({ name }) => name).join();
      return ok(withWarnings(await writeBundle(file, { tree, path, origin: path, ensemble, zxid }), state));
    },
  };
}
