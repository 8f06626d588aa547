import { beforeEach, describe, expect, it } from 'vitest';
import { sampleEnsemble } from '#renderer/store/testing/samples.ts';
import { Channel } from './channel.ts';
import { ManualBrowserContext } from './testing/manual-browser-context.ts';
import { ScriptedServer, scriptedToken } from './testing/scripted-server.ts';

let server: ScriptedServer;
let context: ManualBrowserContext;
let events: string[];

beforeEach(() => {
  server = new ScriptedServer();
  context = new ManualBrowserContext(server);
  events = [];
});

function open(token = scriptedToken): Channel {
  return new Channel({
    token,
    context,
    listener: {
      opened: ({ instance }) => events.push(`opened ${instance}`),
      lost: ({ closing, retryMs }) => events.push(`lost${closing ? ' closing' : ''}, retry in ${retryMs}`),
      updatesDropped: () => events.push('gap'),
      tokenRejected: () => events.push('refused'),
    },
  });
}

describe('connecting', () => {
  it('authenticates and receives the welcome message', async () => {
    open();
    await context.advance(0);
    expect(events).toEqual(['opened run-1']);
  });

  it('does not retry when the token is rejected', async () => {
    open('another token');
    await context.advance(60_000);
    expect(events).toEqual(['refused']);
    expect(context.attempts).toBe(1);
  });

  it('reconnects with exponential backoff up to 5 s', async () => {
    context.reachable = false;
    open();
    await context.advance(20_000);
    expect(events).toEqual(
      [250, 500, 1_000, 2_000, 4_000, 5_000, 5_000, 5_000].map((ms) => `lost, retry in ${ms}`),
    );
    context.reachable = true;
    await context.advance(5_000);
    expect(events.at(-1)).toBe('opened run-1');
  });

  it('reports a graceful server shutdown', async () => {
    open();
    await context.advance(0);
    server.disconnectAll();
    expect(events.at(-1)).toBe('lost closing, retry in 250');
  });

  it('drops an open socket after 10 s without a message', async () => {
    open();
    await context.advance(0);
    context.hangs = true;
    await context.advance(9_999);
    expect(events).toEqual(['opened run-1']);
    await context.advance(1);
    expect(events).toEqual(['opened run-1', 'lost, retry in 250']);
  });

  it('keeps an idle connection that responds to probes', async () => {
    open();
    await context.advance(60_000);
    expect(events).toEqual(['opened run-1']);
  });
});

describe('commands', () => {
  it("return the server's response", async () => {
    const channel = open();
    await context.advance(0);
    expect(await channel.command('znode.get', { path: '/nowhere' })).toEqual({
      ok: false,
      error: { code: 'noNode', what: '/nowhere does not exist.' },
    });
  });

  it('fail immediately while disconnected', async () => {
    context.reachable = false;
    const channel = open();
    await context.advance(0);
    expect(await channel.command('heal', {})).toMatchObject({ ok: false, error: { code: 'notConnected' } });
  });

  it('fail with outcomeUnknown when the connection is lost', async () => {
    const channel = open();
    await context.advance(0);
    context.hangs = true;
    const response = channel.command('member.kill', { member: 2 });
    server.disconnectAll(1006);
    expect(await response).toMatchObject({ ok: false, error: { code: 'outcomeUnknown' } });
  });

  it('time out without a response', async () => {
    const channel = open();
    await context.advance(0);
    context.hangs = true;
    const response = channel.command('member.kill', { member: 2 });
    await context.advance(1_000);
    // Only this response is lost; the connection stays open.
    context.hangs = false;
    await context.advance(14_000);
    expect(await response).toMatchObject({ ok: false, error: { code: 'deadline' } });
  });
});

describe('subscriptions', () => {
  const leaders: (number | null)[] = [];
  const subscribe = (channel: Channel) =>
    channel.subscribe(
      () => ({ kind: 'ensemble' }),
      (update) => {
        if (update.kind !== 'viewError' && update.content.view === 'ensemble')
          leaders.push(update.content.ensemble.leader);
      },
    );
  beforeEach(() => {
    leaders.length = 0;
  });

  it('deliver a snapshot, then each change', async () => {
    subscribe(open());
    await context.advance(0);
    server.publish({ leader: 3 });
    await context.advance(0);
    expect(leaders).toEqual([2, 3]);
  });

  it('restart after a reconnect', async () => {
    subscribe(open());
    await context.advance(0);
    server.disconnectAll(1006);
    server.ensemble = sampleEnsemble({ leader: 1 });
    await context.advance(250);
    expect(leaders).toEqual([2, 1]);
  });

  it('request one new snapshot after a missed message', async () => {
    subscribe(open());
    await context.advance(0);
    context.hangs = true;
    server.publish({ leader: 3 });
    context.hangs = false;
    server.publish({ leader: 1 });
    await context.advance(0);
    expect(leaders).toEqual([2, 1]);
  });

  it('resume the timeline after the last event seen', async () => {
    const channel = open();
    const sequences: number[] = [];
    channel.subscribe(
      () => ({ kind: 'events', after: sequences.at(-1) ?? 0 }),
      (update) => {
        if (update.kind === 'viewError' || update.content.view !== 'events') return;
        sequences.push(...update.content.events.map(({ sequence }) => sequence));
      },
    );
    await context.advance(0);
    server.disconnectAll(1006);
    server.emitEvent({ kind: 'healed', member: null });
    await context.advance(250);
    expect(sequences).toEqual([1, 2, 3]);
  });

  it('deliver nothing after unsubscribing', async () => {
    const stop = subscribe(open());
    await context.advance(0);
    stop();
    server.publish({ leader: 3 });
    await context.advance(0);
    expect(leaders).toEqual([2]);
  });
});
