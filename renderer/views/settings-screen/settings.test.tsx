// @module-tag slow-file
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(async () => {
  scripted = new ScriptedConsole();
  render(scripted.open('#/settings'));
  await scripted.advance(0);
});

afterEach(() => {
  cleanup();
  scripted.close();
});

const field = (name: string) => screen.getByLabelText<HTMLInputElement>(name);
const apply = () => screen.getByRole<HTMLButtonElement>('button', { name: 'Apply' });

function type(name: string, value: string): void {
  fireEvent.change(field(name), { target: { value } });
}

function sentChanges(): readonly unknown[] {
  return scripted.server.commands.filter(({ name }) => name === 'settings.change').map(({ input }) => input);
}

describe('Settings screen', () => {
  it('shows current values and applies all edits in one request', async () => {
    expect(field('Connections per IP address').value).toBe('1000');
    expect(apply().disabled).toBe(true);
    type('Connections per IP address', '60');
    type('Four-letter words', 'ruok, srvr');
    type('TLS base port', '2281');
    type('Client certificates', 'none');
    fireEvent.click(field('Quotas'));
    type('Super user certificate subject', 'CN=ann,O=home');
    screen.getByText(/6 changes · 2 require restarting each member/);
    fireEvent.click(apply());
    await scripted.advance(0);
    expect(sentChanges()).toEqual([
      {
        clients: {
          connectionsPerAddressMax: 60,
          fourLetterWords: ['ruok', 'srvr'],
          tlsPortBase: 2281,
          tlsClientAuth: 'none',
          quotas: 'off',
        },
        snapshots: {},
        identities: { superSubject: 'CN=ann,O=home' },
      },
    ]);
    screen.getByText(/Changes are saved in the data folder/);
  });

  it('validates values and disables Apply while one is invalid', () => {
    type('Snapshots to retain', '0');
    screen.getByText('Enter an integer from 1 to 100.');
    expect(apply().disabled).toBe(true);
    type('Super user certificate subject', 'CN=ann, O=home');
    screen.getByText('Invalid value.');
    type('Snapshots to retain', '3');
    type('Super user certificate subject', '');
    expect(screen.queryByText(/1 change/)).toBeNull();
  });

  it('restores current values when edits are discarded', () => {
    type('Elections', 'manual');
    fireEvent.click(screen.getByRole('button', { name: 'Discard' }));
    expect(field('Elections').value).toBe('automatic');
    expect(sentChanges()).toEqual([]);
  });
});
