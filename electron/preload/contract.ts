/** The requests that the page may send to the desktop app. The page must also work without them, in a browser. */
import type { EngineName } from '#api/engine/engines.ts';
import type { Result } from '#base/result.ts';

interface Request<Input, Output = null> {
  readonly in: Input;
  /** A failure is a message for the user. */
  readonly out: Result<Output, string>;
}

export interface DesktopRequests {
  /** Shows the ensemble's data folder, or that of a member, in the system's file manager. */
  readonly openDataFolder: Request<{ readonly member: number | null }>;
  /** Opens a terminal with the shell of a ZooKeeper server in the sender's ensemble. */
  readonly openTerminal: Request<{ readonly member: number }>;
  /** Asks for confirmation, then restarts the window's ensemble on this engine. */
  readonly switchEngine: Request<{ readonly engine: EngineName }>;
  /** Shows a system notification unless the window has the focus. */
  readonly notify: Request<{ readonly title: string; readonly body: string }>;
  readonly setPageState: Request<PageState>;
  /** Shows a native dialog. The output is null if the user cancels. */
  readonly choosePath: Request<PathRequest, string | null>;
  /** Asks for a file name and prints the page to it. */
  readonly savePdf: Request<{ readonly name: string }>;
  /** The output is null if no password is saved for the connection. */
  readonly readPassword: Request<{ readonly connection: string }, string | null>;
  /** A null password deletes the saved one. */
  readonly savePassword: Request<{ readonly connection: string; readonly password: string | null }>;
}
export type DesktopRequestName = keyof DesktopRequests;

/** Page state that affects menus and native dialogs. */
export interface PageState {
  readonly language: 'en' | 'zh';
  readonly theme: 'system' | 'light' | 'dark';
  readonly hasUnsavedEdits: boolean;
  /** The entries of the sidebar, which the View menu repeats. */
  readonly screens: readonly { readonly id: string; readonly label: string; readonly isEnabled: boolean }[];
}

export interface PathRequest {
  readonly kind: 'file' | 'folder' | 'save';
  readonly defaultPath: string;
}

/** Menu items handled by the page: a help overlay, or an entry of the sidebar, such as `screen:znodes`. */
export type MenuCommand = 'glossary' | 'tour' | 'shortcuts' | `screen:${string}`;

/** `window.musterDesktop`; undefined in a browser. */
export type DesktopBridge = {
  readonly [Name in DesktopRequestName]: (
    input: DesktopRequests[Name]['in'],
  ) => Promise<DesktopRequests[Name]['out']>;
} & {
  /** Returns a function that removes the listener. */
  readonly onMenuCommand: (listener: (command: MenuCommand) => void) => () => void;
  readonly platform: string;
  readonly electronVersion: string;
};

export const bridgeName = 'musterDesktop';
/** Page to main process: a request's name and input. */
export const requestChannel = 'muster:request';
/** Main process to page: a `MenuCommand`. */
export const menuChannel = 'muster:menu';
