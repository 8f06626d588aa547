import { tmpdir } from 'node:os';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ServerMessage } from '#api/messages.ts';
import { socketPath } from '#api/protocol.ts';
import type { View } from '#api/views.ts';
import { type ConsoleServer, createConsoleServer } from '#control/console-server/server.ts';
import { fakeBackend } from './testing/fake-backend.ts';
import { FakeSupervisor } from './testing/fake-supervisor.ts';
import { FakeZnodes } from './testing/fake-znodes.ts';
import { RawClient } from './testing/raw-client.ts';

const token = 'the-token-of-this-test';
let server: ConsoleServer;
let supervisor: FakeSupervisor;
let znodes: FakeZnodes;
let client: RawClient;

beforeEach(async () => {
  supervisor = new FakeSupervisor();
  znodes = new FakeZnodes();
  server = await createConsoleServer({
    backend: fakeBackend({ supervisor, znodes }),
    token,
    port: 0,
    preferencesFile: `${tmpdir()}/muster-no-such-folder/preferences.json`,
    assetsFolder: `${tmpdir()}/muster-no-such-folder`,
    dataFolder: '/data',
    onDefect: () => undefined,
  });
  client = new RawClient(new URL(socketPath, server.url).href);
  await client.opened();
  client.send({ kind: 'authenticate', token, protocol: 1 });
  await client.next('welcome');
});

afterEach(async () => {
  vi.useRealTimers();
  client.socket.terminate();
  await server.close();
});

const subscribe = (id: number, view: View): void => client.send({ kind: 'subscribe', id, view });

/** Returns the sorted sequence numbers of the events in these messages. */
function sequencesIn(messages: readonly ServerMessage[]): readonly number[] {
  return messages
    .flatMap((message) =>
      (message.kind === 'delta' || message.kind === 'snapshot') && message.content.view === 'events'
        ? message.content.events
        : [],
    )
    .map(({ sequence }) => sequence)
    .sort((a, b) => a - b);
}

describe('the ensemble view', () => {
  it('sends a snapshot, then deltas with increasing revisions', async () => {
    subscribe(1, { kind: 'ensemble' });
    expect(await client.next('snapshot')).toMatchObject({ subscription: 1, revision: 1 });
    supervisor.change({ term: 7 });
    expect(await client.next('delta')).toMatchObject({ revision: 2, content: { ensemble: { term: 7 } } });
  });

  it('coalesces rapid changes and delivers the last one', async () => {
    subscribe(1, { kind: 'ensemble' });
    for (let term = 1; term <= 50; term += 1) supervisor.change({ term });
    await expect.poll(() => client.messages.at(-1)).toMatchObject({ content: { ensemble: { term: 50 } } });
    expect(client.messages.length).toBeLessThan(5);
  });

  it('stops on unsubscribe and on disconnect', async () => {
    subscribe(1, { kind: 'ensemble' });
    subscribe(2, { kind: 'events', after: 0 });
    await client.next('snapshot');
    await client.next('snapshot');
    expect(supervisor.listeners).toBe(2);
    client.send({ kind: 'unsubscribe', id: 1 });
    await expect.poll(() => supervisor.listeners).toBe(1);
    client.socket.terminate();
    await expect.poll(() => supervisor.listeners).toBe(0);
  });

  it('rejects a duplicate subscription id', async () => {
    subscribe(1, { kind: 'ensemble' });
    subscribe(1, { kind: 'ensemble' });
    expect(await client.next('failure')).toMatchObject({ id: 1, error: { code: 'invalidMessage' } });
  });
});

describe('the timeline view', () => {
  it('resumes after the last event that a client saw', async () => {
    supervisor.emitEvents(5);
    subscribe(1, { kind: 'events', after: 3 });
    const { content } = await client.next('snapshot');
    expect(content).toMatchObject({ missed: 0, events: [{ sequence: 4 }, { sequence: 5 }] });
    supervisor.emitEvents(2);
    await expect.poll(() => sequencesIn(client.messages)).toEqual([6, 7]);
  });

  it('counts the events that are no longer kept', async () => {
    supervisor.eventsMax = 3;
    supervisor.emitEvents(10);
    subscribe(1, { kind: 'events', after: 2 });
    expect((await client.next('snapshot')).content).toMatchObject({
      missed: 5,
      events: [{ sequence: 8 }, {}, {}],
    });
  });

  it('starts over if the sequence number is from another run', async () => {
    supervisor.emitEvents(2);
    subscribe(1, { kind: 'events', after: 900 });
    expect((await client.next('snapshot')).content).toMatchObject({
      missed: 0,
      events: [{ sequence: 1 }, {}],
    });
  });

  it('reports a gap to a slow client and sends the missed events when it catches up', async () => {
    subscribe(1, { kind: 'events', after: 0 });
    await client.next('snapshot');
    client.socket.pause();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    for (let round = 0; round < 60; round += 1) {
      supervisor.emitEvents(10, 'x'.repeat(20_000));
      await vi.runAllTimersAsync();
    }
    vi.useRealTimers();
    client.socket.resume();
    const gap = await client.next('gap');
    const snapshot = await client.next('snapshot');
    expect(snapshot.revision).toBe(gap.revision + 1);
    // Socket buffers may drain in the meantime, which causes several gaps.
    await expect
      .poll(() => sequencesIn([...client.messages, snapshot]))
      .toEqual(Array.from({ length: 600 }, (_, index) => index + 1));
  });
});

describe('the log view', () => {
  it('follows the log, and replaces a tail that was overwritten', async () => {
    supervisor.setLog([1, 1, 1], 2);
    subscribe(1, { kind: 'log', members: [1] });
    await client.next('snapshot');
    const first = await client.next('delta');
    expect(first.content).toMatchObject({
      page: { commit: 2, entries: [{ index: 1 }, { index: 2 }, { index: 3 }] },
    });
    supervisor.setLog([1, 1, 2], 3);
    const second = await client.next('delta');
    expect(second.content).toMatchObject({ page: { commit: 3, entries: [{ index: 3, term: 2 }] } });
  });

  it('sends only the tail of a long log', async () => {
    supervisor.setLog(
      Array.from({ length: 1_000 }, () => 1),
      1_000,
    );
    subscribe(1, { kind: 'log', members: [1] });
    const { content } = await client.next('delta');
    expect(content.view === 'log' && content.page.entries.map(({ index }) => index)).toEqual(
      Array.from({ length: 200 }, (_, index) => 801 + index),
    );
  });
});

describe('the znode view', () => {
  it('reports absence, data and errors, and removes its watch on unsubscribe', async () => {
    subscribe(1, { kind: 'znode', path: '/a' });
    expect((await client.next('snapshot')).content).toEqual({
      view: 'znode',
      znode: { kind: 'absent', path: '/a' },
    });
    znodes.put('/a', 'one');
    expect((await client.next('delta')).content).toMatchObject({
      znode: { kind: 'present', value: { path: '/a' } },
    });
    znodes.breakWatches('/a');
    expect((await client.next('viewError')).error.code).toBe('noQuorum');
    client.send({ kind: 'unsubscribe', id: 1 });
    await expect.poll(() => znodes.watchers('/a')).toBe(0);
  });
});
