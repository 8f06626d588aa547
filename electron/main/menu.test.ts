import type { MenuItemConstructorOptions as Item } from 'electron';
import { describe, expect, it } from 'vitest';
import { messagesFor } from './locale.ts';
import { contextMenuTemplate, menuTemplate } from './menu.ts';

describe.each(['linux', 'darwin', 'win32'] as const)('the menu on %s', (platform) => {
  function build(locale: string) {
    const calls: string[] = [];
    const record = (call: string) => void calls.push(call);
    const menus = menuTemplate({
      platform,
      isPackaged: true,
      messages: messagesFor(locale),
      engine: 'zookeeper',
      screens: [
        { id: 'drills', label: locale === 'zh-CN' ? '演练' : 'Drills', isEnabled: false },
        { id: 'znodes', label: 'Znode', isEnabled: true },
      ],
      switchEngine: record,
      run: record,
      sendToPage: record,
    });
    const items = menus
      .flatMap((menu) => [menu, ...(menu.submenu as Item[])])
      .filter(({ type }) => type !== 'separator');
    return { items, calls };
  }

  it('is fully translated', () => {
    const labels = build('zh-CN').items.map(({ label }) => label ?? '');
    expect(labels.filter((label) => !/\p{Script=Han}|^(Muster|Znode)$/u.test(label))).toEqual([]);
  });

  it('falls back to English and has About and Quit once each', () => {
    const labels = build('de').items.map(({ label }) => label ?? '');
    expect(labels.filter((label) => /^(About|Quit)/.test(label)).sort()).toEqual([
      'About Muster',
      'Quit Muster',
    ]);
    expect(labels[0]).toBe(platform === 'darwin' ? 'Muster' : '&File');
  });

  it('checks the current engine', () => {
    const { items } = build('en');
    const engines = items.find(({ label }) => label === 'Engine')?.submenu as Item[];
    expect(engines.filter(({ checked }) => checked).map(({ label }) => label)).toEqual(['Apache ZooKeeper']);
  });

  it("opens the page's screens, help and the data folder", () => {
    const { items, calls } = build('en');
    for (const item of items) (item.click as (() => void) | undefined)?.();
    expect(calls).toEqual(
      expect.arrayContaining(['screen:znodes', 'glossary', 'tour', 'shortcuts', 'openDataFolder']),
    );
    expect(items.find(({ id }) => id === 'znodes')?.accelerator).toBe('CmdOrCtrl+2');
    expect(items.find(({ id }) => id === 'drills')?.enabled).toBe(false);
  });
});

it.each([
  ['a field with a selection', true, true, ['剪切', '复制', '粘贴', '全选']],
  ['a field without one', true, false, ['粘贴', '全选']],
  ['selected text', false, true, ['复制', '全选']],
])('offers what applies to %s in the context menu', (_, isEditable, isSelected, labels) => {
  const editFlags = { canCut: isSelected, canCopy: isSelected, canPaste: true, canSelectAll: true };
  const items = contextMenuTemplate({ isEditable, editFlags }, messagesFor('zh-CN'));
  expect(items.flatMap(({ label, enabled }) => (enabled ? label : []))).toEqual(labels);
});
