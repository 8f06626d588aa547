/** `fault list --kinds`: the fault kinds, their settings and their availability on an engine. */
import type { EngineName } from '#api/engine/engines.ts';
import { faultCatalogue, faultKinds } from '#api/faults/catalogue.ts';
import { availableFields, kindUnavailableReason } from '#api/faults/fault-support.ts';
import { ok } from '#base/result.ts';
import { bilingual } from '#i18n/chinese.ts';
import { type InstanceOptions, withInstance } from '../shared/instance-client.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';
import { describeSettings } from './fault-arguments.ts';

export async function listKinds(options: InstanceOptions & { readonly engine?: EngineName }): Promise<void> {
  const print = (engine: EngineName) => {
    printKinds(engine, options);
    return ok(null);
  };
  if (options.engine !== undefined) return printKinds(options.engine, options);
  await withInstance(
    options,
    async ({ send }) => {
      const view = await send('ensemble.read', {});
      return view.ok ? print(view.value.engine) : view;
    },
    { fallback: async () => print('raft') },
  );
}

function printKinds(engine: EngineName, options: InstanceOptions): void {
  const kinds = faultKinds.map((kind) => {
    const { code, layer, lifetime, component, systems, texts, anchor } = faultCatalogue[kind];
    return {
      kind,
      code,
      layer,
      lifetime,
      component,
      systems,
      what: texts.what,
      undo: bilingual(texts.undo),
      anchor,
      settings: describeSettings(availableFields(engine, kind)),
      unavailable: kindUnavailableReason(engine, kind),
    };
  });
  // Settings get their own row so that the table fits the terminal.
  const rows = kinds.flatMap(({ code, kind, what, settings, unavailable }) => {
    const detail = unavailable === null ? settings : `Unavailable on ${engine}. ${shown(unavailable)}`;
    return [[code, kind, what], ...(detail === null ? [] : [['', '', `  ${detail}`]])];
  });
  const human = table([['', 'kind', 'effect and settings (default first)'], ...rows]);
  printResult(formatOf(options), { human, json: { engine, kinds } });
}
