// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { killedMs, sampleRecording } from '#renderer/store/testing/recording-samples.ts';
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
  vi.useRealTimers();
});

async function open(hash = ''): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
  await scripted.advance(0);
}

async function press(key: string, target: Element = document.body): Promise<void> {
  fireEvent.keyDown(target, { key });
  await scripted.advance(0);
  await scripted.advance(0);
}

function play(): void {
  vi.useFakeTimers({ toFake: ['requestAnimationFrame', 'cancelAnimationFrame', 'performance'] });
  fireEvent.click(screen.getByRole('button', { name: 'Play' }));
}

/** Renders after each animation frame. */
function advanceFrames(durationMs: number): void {
  const endMs = performance.now() + durationMs;
  while (performance.now() < endMs) act(() => void vi.advanceTimersToNextFrame());
}

const bar = () => screen.getByRole('slider', { name: 'Playback position' });
const replayBanner = () => within(screen.getByRole('region', { name: 'Replay' }));

describe('playback', () => {
  it('starts live and steps between events with shortcuts', async () => {
    await open();
    expect(bar().getAttribute('aria-valuetext')).toBe('Live');
    await press(',');
    replayBanner().getByText(/60 s ago|59 s ago/);
    screen.getByRole('img', { name: 'Member 1: Leader' });
    await press(',');
    await press(',');
    screen.getByRole('img', { name: 'Member 1: Candidate' });
    await press('.');
    await press('l');
    expect(screen.queryByRole('region', { name: 'Replay' })).toBeNull();
    screen.getByRole('button', { name: 'Member 2: Leader' });
  });

  it('seeks with the arrow keys and returns to live with End', async () => {
    await open(`#/overview?at=${noon - 5_000}`);
    await press('ArrowLeft', bar());
    expect(bar().getAttribute('aria-valuenow')).toBe(String(noon - 6_000));
    await press('End', bar());
    expect(screen.queryByRole('region', { name: 'Replay' })).toBeNull();
  });

  it('plays an election slowly', async () => {
    await open(`#/overview?at=${killedMs + 1}`);
    fireEvent.change(screen.getByRole('combobox', { name: 'Speed' }), { target: { value: '0.25' } });
    screen.getByRole('img', { name: 'Member 2: Crashed' });
    play();
    advanceFrames(360);
    screen.getByRole('img', { name: 'Member 1: Candidate' });
    advanceFrames(100);
    screen.getByRole('img', { name: 'Member 1: Leader' });
    fireEvent.click(screen.getByRole('button', { name: 'Pause' }));
    await scripted.advance(0);
    expect(bar().getAttribute('aria-valuenow')).toMatch(/^\d+$/);
  });

  it('plays recent events slowly without jumping to live', async () => {
    await open(`#/overview?at=${noon - 1_200}`);
    fireEvent.change(screen.getByRole('combobox', { name: 'Speed' }), { target: { value: '0.1' } });
    play();
    advanceFrames(300);
    expect(Number(bar().getAttribute('aria-valuenow'))).toBeGreaterThan(noon - 1_180);
    replayBanner().getByText('Back to live');
  });
});

describe('replay', () => {
  it('lists election steps in order', async () => {
    await open(`#/overview?at=${killedMs + 90}`);
    const steps = within(screen.getByRole('region', { name: 'Events' })).getAllByRole('button');
    expect(steps.map((step) => step.textContent?.replace(/^[\d:.]+/, ''))).toEqual([
      'Member 2 was killed',
      'Member 1 started an election',
      'Member 3 votes for 1, term 4',
      'Leader 1 elected',
    ]);
    replayBanner().getByText(/No quorum: 0 of 3/);
    screen.getByText('Election: 2 of 2 votes');
  });

  it('hides actions and labels live information', async () => {
    await open(`#/overview?at=${killedMs}`);
    const main = within(screen.getByRole('main'));
    fireEvent.mouseDown(main.getByRole('tab', { name: 'Members' }));
    main.getByRole('table');
    for (const name of [/^Member \d/, /Actions for/, /Kill the leader/, 'Add member', 'Start'])
      expect(main.queryByRole('button', { name })).toBeNull();
    screen.getByText('Now');
  });

  it('is linked from the list of events', async () => {
    await open();
    fireEvent.mouseDown(screen.getByRole('tab', { name: 'Events' }));
    const line = within(screen.getByRole('log')).getByText('Leader 2 elected').parentElement;
    const link = line?.querySelector('a');
    expect(link?.getAttribute('href')).toBe(`#/overview?at=${noon + 2}`);
  });

  it('reports a time that is no longer recorded', async () => {
    await open('#/overview?at=1700000000000');
    screen.getByText('No recording for this time');
    fireEvent.click(screen.getByRole('button', { name: 'Go to start of recording' }));
    await scripted.advance(0);
    await scripted.advance(0);
    screen.getByRole('img', { name: 'Member 2: Leader' });
  });
});

describe('drill recording', () => {
  const run = 'D01-abc123';
  const document = { text: '<main>The report</main>', order: null };
  const openTab = (name: string) => fireEvent.mouseDown(screen.getByRole('tab', { name }));

  it('plays from the report with scenario markers after the run has ended', async () => {
    const { outline, part } = sampleRecording();
    const text = { en: 'The leader is killed.', zh: '领导者被强制终止。' };
    const story = [{ atMs: killedMs, kind: 'fault', text }];
    scripted.server.responses.set('drill.document', document);
    scripted.server.responses.set('recording.show', { kind: 'recorded', outline: { ...outline, story } });
    scripted.server.responses.set('recording.read', { kind: 'recorded', part });
    await open(`#/drills/runs/${run}`);
    fireEvent.click(screen.getByRole('radio', { name: 'Replay' }));
    await scripted.advance(0);
    await scripted.advance(0);
    screen.getByRole('region', { name: 'Drill recording' });
    screen.getByRole('img', { name: 'Member 2: Leader' });
    await press('.');
    screen.getByRole('img', { name: 'Member 2: Crashed' });
    openTab('Events');
    within(screen.getByRole('region', { name: 'Events' })).getByText('The leader is killed.');
    expect(screen.queryByRole('button', { name: 'Back to live' })).toBeNull();
  });

  it("uses the terms of the recorded engine, not of the console's", async () => {
    const { outline, part } = sampleRecording();
    scripted.server.publish({ engine: 'zookeeper' });
    scripted.server.responses.set('drill.document', document);
    scripted.server.responses.set('recording.show', { kind: 'recorded', outline });
    scripted.server.responses.set('recording.read', { kind: 'recorded', part });
    await open(`#/drills/runs/${run}?at=${killedMs + 90}`);
    openTab('Members');
    screen.getByRole('columnheader', { name: 'Term' });
    openTab('Events');
    within(screen.getByRole('region', { name: 'Events' })).getByText('Member 1 started an election');
  });

  it('reports a damaged recording', async () => {
    scripted.server.responses.set('drill.document', document);
    scripted.server.responses.set('recording.show', { kind: 'none', why: 'damaged' });
    await open(`#/drills/runs/${run}?at=0`);
    screen.getByText('The recording is corrupt');
  });
});
