/** The application menu and the context menu. Every item has a label because Electron's default labels are English only. */

import type { ContextMenuParams, MenuItemConstructorOptions as Item } from 'electron';
import { type EngineName, engineNames, engineTitles } from '#api/engine/engines.ts';
import type { MenuCommand, PageState } from '#electron/preload/contract.ts';
import type { Messages } from './locale.ts';

export type MenuAction = 'openDataFolder' | 'chooseJava' | 'installCommand' | 'licences' | 'about';

export interface MenuOptions {
  readonly platform: NodeJS.Platform;
  readonly isPackaged: boolean;
  readonly messages: Messages;
  readonly engine: EngineName;
  readonly screens: PageState['screens'];
  readonly switchEngine: (engine: EngineName) => void;
  readonly run: (action: MenuAction) => void;
  readonly sendToPage: (command: MenuCommand) => void;
}

const separator: Item = { type: 'separator' };

function engineMenu({ messages, engine, switchEngine }: MenuOptions): Item {
  const submenu = engineNames.map(
    (name): Item => ({
      id: `engine.${name}`,
      type: 'radio',
      label: engineTitles[name],
      checked: name === engine,
      click: () => switchEngine(name),
    }),
  );
  return { label: messages.engine, submenu };
}

export function menuTemplate(options: MenuOptions): Item[] {
  const { platform, isPackaged, messages, screens, run, sendToPage } = options;
  const isMac = platform === 'darwin';
  const roles = (...names: Extract<Item['role'], keyof Messages>[]): Item[] =>
    names.map((role) => ({ role, label: messages[role] }));
  const action = (id: MenuAction): Item => ({ id, label: messages[id], click: () => run(id) });
  const command = (id: keyof Messages, sent: MenuCommand): Item => ({
    id,
    label: messages[id],
    click: () => sendToPage(sent),
  });
  const appMenu: Item = {
    label: 'Muster',
    submenu: [
      action('about'),
      separator,
      ...roles('services', 'hide', 'hideOthers', 'unhide'),
      separator,
      ...roles('quit'),
    ],
  };
  // The Windows installer provides the command itself.
  const install = isPackaged && platform !== 'win32' ? [action('installCommand')] : [];
  return [
    ...(isMac ? [appMenu] : []),
    {
      label: messages.file,
      submenu: [
        action('openDataFolder'),
        engineMenu(options),
        action('chooseJava'),
        ...install,
        separator,
        ...roles(isMac ? 'close' : 'quit'),
      ],
    },
    {
      label: messages.edit,
      submenu: [...roles('undo', 'redo'), separator, ...roles('cut', 'copy', 'paste', 'selectAll')],
    },
    {
      label: messages.view,
      submenu: [
        ...screens.map(({ id, label, isEnabled }, index) => ({
          id,
          label,
          enabled: isEnabled,
          // The digit 0 resets the zoom.
          ...(index < 9 && { accelerator: `CmdOrCtrl+${index + 1}` }),
          click: () => sendToPage(`screen:${id}`),
        })),
        separator,
        ...roles('reload', 'toggleDevTools'),
        separator,
        ...roles('resetZoom', 'zoomIn', 'zoomOut', 'togglefullscreen'),
      ],
    },
    {
      role: 'window',
      label: messages.window,
      submenu: isMac ? roles('minimize') : roles('minimize', 'close'),
    },
    {
      role: 'help',
      label: messages.help,
      submenu: [
        command('glossary', 'glossary'),
        command('tour', 'tour'),
        command('shortcuts', 'shortcuts'),
        separator,
        action('licences'),
        ...(isMac ? [] : [action('about')]),
      ],
    },
  ];
}

type EditFlags = Pick<ContextMenuParams['editFlags'], 'canCut' | 'canCopy' | 'canPaste' | 'canSelectAll'>;

/** A field has all four items, and other text only those that read it. */
export function contextMenuTemplate(
  { isEditable, editFlags }: { readonly isEditable: boolean; readonly editFlags: EditFlags },
  messages: Messages,
): Item[] {
  const item = (role: 'cut' | 'copy' | 'paste' | 'selectAll', enabled: boolean): Item => ({
    role,
    label: messages[role],
    enabled,
  });
  const copy = item('copy', editFlags.canCopy);
  const edits = isEditable
    ? [item('cut', editFlags.canCut), copy, item('paste', editFlags.canPaste)]
    : [copy];
  return [...edits, separator, item('selectAll', editFlags.canSelectAll)];
}
