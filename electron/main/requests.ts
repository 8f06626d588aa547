/** Handles IPC requests from the page. Validates the sender first, then the input. */
import { z } from 'zod';
import { engineName } from '#api/engine/engine-schemas.ts';
import { fail, type Result } from '#base/result.ts';
import type { DesktopRequestName, DesktopRequests } from '#electron/preload/contract.ts';
import { type AllowedConsole, consoleAt } from './addresses.ts';

export type DesktopServices = {
  readonly [Name in DesktopRequestName]: (
    input: DesktopRequests[Name]['in'],
    sender: AllowedConsole,
  ) => Promise<DesktopRequests[Name]['out']>;
};

/** An unvalidated IPC message and its sender. */
export interface IpcRequest {
  /** Null if the sending frame was destroyed. */
  readonly senderAddress: string | null;
  readonly fromMainFrame: boolean;
  readonly name: unknown;
  readonly input: unknown;
}

const inputSchemas: { readonly [Name in DesktopRequestName]: z.ZodType<DesktopRequests[Name]['in']> } = {
  openDataFolder: z.strictObject({ member: z.number().int().min(1).max(999).nullable() }),
  openTerminal: z.strictObject({ member: z.number().int().min(1).max(999) }),
  switchEngine: z.strictObject({ engine: engineName }),
  notify: z.strictObject({ title: z.string().min(1).max(100), body: z.string().max(500) }),
  setPageState: z.strictObject({
    language: z.enum(['en', 'zh']),
    theme: z.enum(['system', 'light', 'dark']),
    hasUnsavedEdits: z.boolean(),
    screens: z
      .array(
        z.strictObject({
          id: z.string().regex(/^[a-z]{1,20}$/),
          label: z.string().min(1).max(40),
          isEnabled: z.boolean(),
        }),
      )
      // This only bounds the menu. The sidebar has fewer screens.
      .max(30),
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

/** The listener never throws; it returns errors as results. */
export function createRequestListener(options: {
  readonly consoles: () => readonly AllowedConsole[];
  readonly services: DesktopServices;
}): (request: IpcRequest) => Promise<Result<unknown, string>> {
  return async (request) => {
    const sender = findSender(request, options.consoles());
    if (sender === null) return fail('This page is not allowed to send desktop requests.');
    const { name, input } = request;
    if (!isRequestName(name)) return fail('Unknown desktop request.');
    return dispatch(name, { input, sender, services: options.services }).catch((failure: unknown) =>
      fail(failure instanceof Error ? failure.message : String(failure)),
    );
  };
}

function findSender(
  { senderAddress, fromMainFrame }: IpcRequest,
  consoles: readonly AllowedConsole[],
): AllowedConsole | null {
  return fromMainFrame && senderAddress !== null ? consoleAt(senderAddress, consoles) : null;
}

function isRequestName(name: unknown): name is DesktopRequestName {
  return typeof name === 'string' && Object.hasOwn(inputSchemas, name);
}

async function dispatch<Name extends DesktopRequestName>(
  name: Name,
  {
    input,
    sender,
    services,
  }: { readonly input: unknown; readonly sender: AllowedConsole; readonly services: DesktopServices },
): Promise<DesktopRequests[Name]['out']> {
  const parsed = inputSchemas[name].safeParse(input);
  return parsed.success ? services[name](parsed.data, sender) : fail(z.prettifyError(parsed.error));
}
