import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { laneFaultMs, sampleLanes } from '#renderer/store/testing/lane-samples.ts';
import { sampleRecording } from '#renderer/store/testing/recording-samples.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  const { outline, part } = sampleRecording();
  scripted.server.responses.set('recording.show', { kind: 'recorded', outline });
  scripted.server.responses.set('recording.read', { kind: 'recorded', part });
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash = ''): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
  await scripted.advance(0);
}

const slider = () => screen.getByRole('slider', { name: 'Playback position' });
const range = () => ['aria-valuemin', 'aria-valuemax'].map((name) => Number(slider().getAttribute(name)));
const textForm = () =>
  within(screen.getByRole('figure', { name: 'Timeline' }))
    .getAllByRole('listitem')
    .map(({ textContent }) => textContent.replace(/[\d:]{8}\.\d{3} /g, ''));

it('gives its marks and every lane as text', async () => {
  await open();
  expect(textForm()).toEqual([
    'The leader was ended by SIGKILL.',
    'Writes: Acknowledged; Stopped 60 ms; Acknowledged',
    'Member 1: Not observed; No leader; Leader · term 4',
    'Member 2: Was leader · term 3; Down',
    'worker-a: Holds /jobs; No service ≥ 60 ms; Session expired',
  ]);
});

it('gives only a lower bound for a stop that the range cuts', async () => {
  const lanes = sampleLanes();
  const writes = [{ fromMs: noon - 5_000, toMs: noon, state: 'stopped' }];
  scripted.server.responses.set('lanes.read', { ...lanes, writes });
  await open();
  expect(textForm()).toContain('Writes: Stopped ≥ 5 s');
});

it('zooms around the stop of the writes, asks for that range, and resets', async () => {
  await open();
  fireEvent.click(screen.getByRole('button', { name: 'Zoom in' }));
  const [fromMs, toMs] = [laneFaultMs - 7_500, laneFaultMs + 7_500];
  expect(range()).toEqual([fromMs, toMs]);
  await waitFor(() =>
    expect(scripted.server.commands.findLast(({ name }) => name === 'lanes.read')).toMatchObject({
      input: { fromMs, toMs },
    }),
  );
  fireEvent.click(screen.getByRole('button', { name: 'Reset the zoom' }));
  await scripted.advance(0);
  expect(range()).toEqual([noon - 60_000, noon]);
});

it('zooms by keyboard, and shows a time that it has not loaded as unknown', async () => {
  await open();
  fireEvent.keyDown(slider(), { key: '-' });
  expect(range()).toEqual([noon - 240_000, noon]);
  expect(textForm()).toContain('Member 2: Not observed; Was leader · term 3; Down');
});

it('replays the ring while the pointer drags along it', async () => {
  await open();
  fireEvent.pointerDown(slider(), { button: 0, pointerId: 1, clientX: 200 });
  await scripted.advance(0);
  expect(location.hash).toBe(`#/overview?at=${noon - 45_000}`);
  fireEvent.pointerMove(slider(), { pointerId: 1, clientX: 400 });
  await scripted.advance(0);
  expect(slider().getAttribute('aria-valuenow')).toBe(String(noon - 30_000));
  screen.getByRole('region', { name: 'Replay' });
  screen.getByRole('img', { name: /^Member 2: Crashed/ });
});

it('says why it has no lanes', async () => {
  scripted.server.rejections.set('lanes.read', 'The server is busy.');
  await open();
  screen.getByText(/The server is busy/);
  expect(screen.queryByRole('slider')).toBeNull();
});

it('has an account, but no replay, on a remote connection', async () => {
  const observed = { fromMs: laneFaultMs, toMs: null, headline: 'Member 2 became unreachable.' };
  scripted.server.responses.set('lanes.read', { ...sampleLanes(), clients: [], observed });
  scripted.server.purpose = 'foreign';
  await open('#/overview');
  await screen.findByRole('figure', { name: 'Timeline' });
  const account = within(screen.getByRole('region', { name: 'What happened' }));
  account.getByRole('heading', { name: observed.headline });
  expect(
    account
      .getAllByRole('definition')
      .slice(0, 2)
      .map(({ textContent }) => textContent),
  ).toEqual(['60 ms', 'Server 1']);
  account.getByRole('button', { name: 'Diagnose this outage' });
  expect(screen.queryByRole('slider')).toBeNull();
});
