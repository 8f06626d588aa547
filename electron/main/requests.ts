/** Answers the page's requests: who asks is checked first, then what is asked. */
import { z } from 'zod';
import { fail, type Result } from '../../cluster/base/result.ts';
import type { DesktopRequestName, DesktopRequests } from '../preload/contract.ts';
import { consoleAt, type ShownConsole } from './addresses.ts';

/** What carries the requests out. */
export type DesktopServices = {
  readonly [Name in DesktopRequestName]: (
    input: DesktopRequests[Name]['in'],
    asker: ShownConsole,
  ) => Promise<DesktopRequests[Name]['out']>;
};

/** An unchecked message, with what Electron knows of its sender. */
export interface Asked {
  /** Address of the frame that sent it; null when the frame is gone. */
  readonly senderAddress: string | null;
  readonly fromMainFrame: boolean;
  readonly name: unknown;
  readonly input: unknown;
}

const inputs: { readonly [Name in DesktopRequestName]: z.ZodType<DesktopRequests[Name]['in']> } = {
  openDataFolder: z.strictObject({ member: z.number().int().min(1).max(999).nullable() }),
  notify: z.strictObject({ title: z.string().min(1).max(100), body: z.string().max(500) }),
  setPageState: z.strictObject({
    language: z.enum(['en', 'zh']),
    theme: z.enum(['system', 'light', 'dark']),
    hasUnsavedEdits: z.boolean(),
  }),
  choosePath: z.strictObject({
    kind: z.enum(['file', 'folder', 'save']),
    defaultPath: z.string().max(4_096),
  }),
  savePdf: z.strictObject({ name: z.string().min(1).max(200) }),
  readPassword: z.strictObject({ connection: z.string().max(40) }),
  savePassword: z.strictObject({
    connection: z.string().max(40),
    password: z.string().max(1_024).nullable(),
  }),
};

/** Makes the one listener of the channel. It never throws: a refusal is a failure in words. */
export function createRequestListener(options: {
  readonly consoles: () => readonly ShownConsole[];
  readonly services: DesktopServices;
}): (asked: Asked) => Promise<Result<unknown, string>> {
  return async (asked) => {
    const asker = askerOf(asked, options.consoles());
    if (asker === null) return fail('This page may not ask anything.');
    const { name, input } = asked;
    if (!isName(name)) return fail('There is no such request.');
    return answer(name, { input, asker, services: options.services }).catch((failure: unknown) =>
      fail(failure instanceof Error ? failure.message : String(failure)),
    );
  };
}

/** Null: whoever asks is none of the consoles. */
function askerOf(
  { senderAddress, fromMainFrame }: Asked,
  consoles: readonly ShownConsole[],
): ShownConsole | null {
  return fromMainFrame && senderAddress !== null ? consoleAt(senderAddress, consoles) : null;
}

function isName(name: unknown): name is DesktopRequestName {
  return typeof name === 'string' && Object.hasOwn(inputs, name);
}

async function answer<Name extends DesktopRequestName>(
  name: Name,
  {
    input,
    asker,
    services,
  }: { readonly input: unknown; readonly asker: ShownConsole; readonly services: DesktopServices },
): Promise<DesktopRequests[Name]['out']> {
  const parsed = inputs[name].safeParse(input);
  return parsed.success ? services[name](parsed.data, asker) : fail(z.prettifyError(parsed.error));
}
