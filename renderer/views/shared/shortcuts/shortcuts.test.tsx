// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(async () => {
  scripted = new ScriptedConsole();
  render(scripted.open(''));
  await scripted.advance(0);
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) fireEvent.keyDown(document.activeElement ?? document.body, { key });
  await scripted.advance(0);
}

describe('shortcuts', () => {
  it('navigate with a key sequence, except in text inputs', async () => {
    await press('g', 'l');
    expect(location.hash).toBe('#/log');
    await press('t');
    screen.getByRole('searchbox', { name: 'Filter by text' }).focus();
    await press('g', 'o');
    expect(location.hash).toBe('#/log');
  });

  it('are listed by scope', async () => {
    await press('?');
    const sheet = within(screen.getByRole('dialog', { name: 'Keyboard shortcuts' }));
    sheet.getByText('Show or hide the events');
    sheet.getByText('Backups');
    sheet.getByRole('heading', { name: 'In trees' });
  });
});
