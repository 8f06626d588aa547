/** Profiles a member's main thread through the Node inspector. */
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { z } from 'zod';

/** Node opens the inspector on this port on SIGUSR1, if the port is free. */
const inspector = 'http://127.0.0.1:9229/json/list';
const openTimeoutMs = 5_000;
const pollMs = 50;
const sampleMicroseconds = 500;
const functionsMax = 12;

const targetsSchema = z.array(z.object({ webSocketDebuggerUrl: z.string() }));
const responseSchema = z.object({ id: z.number(), result: z.unknown() });
const evaluationSchema = z.object({ result: z.object({ value: z.unknown() }) });
const profileSchema = z.object({
  profile: z.object({
    nodes: z.array(
      z.object({ id: z.number(), callFrame: z.object({ functionName: z.string(), url: z.string() }) }),
    ),
    samples: z.array(z.number()),
    timeDeltas: z.array(z.number()),
  }),
});

export interface ProfileLine {
  readonly name: string;
  /** Fraction of the thread's non-idle time. */
  readonly share: number;
}

/** Profiles process `pid` during `work` and returns the top functions by self time. */
export async function profileDuring<Value>(
  pid: number,
  work: () => Promise<Value>,
): Promise<{ readonly value: Value; readonly lines: readonly ProfileLine[] }> {
  process.kill(pid, 'SIGUSR1');
  const session = await openInspector();
  try {
    const { result } = evaluationSchema.parse(
      await session.send('Runtime.evaluate', { expression: 'process.pid' }),
    );
    if (result.value !== pid) throw new Error('inspector port 9229 is in use by another process');
    await session.send('Profiler.enable');
    await session.send('Profiler.setSamplingInterval', { interval: sampleMicroseconds });
    await session.send('Profiler.start');
    const value = await work();
    return { value, lines: topFunctions(profileSchema.parse(await session.send('Profiler.stop')).profile) };
  } finally {
    session.close();
  }
}

interface InspectorSession {
  send(method: string, params?: object): Promise<unknown>;
  close(): void;
}

async function openInspector(): Promise<InspectorSession> {
  const socket = new WebSocket(await inspectorUrl());
  const waiting = new Map<number, (result: unknown) => void>();
  socket.on('message', (data) => {
    const message = responseSchema.safeParse(JSON.parse(String(data)));
    if (message.success) waiting.get(message.data.id)?.(message.data.result);
  });
  await new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject));
  let lastId = 0;
  return {
    send: (method, params = {}) =>
      new Promise((resolve, reject) => {
        lastId += 1;
        waiting.set(lastId, resolve);
        socket.once('close', () => reject(new Error('the inspector disconnected')));
        socket.send(JSON.stringify({ id: lastId, method, params }));
      }),
    close: () => socket.terminate(),
  };
}

async function inspectorUrl(): Promise<string> {
  const deadlineMs = performance.now() + openTimeoutMs;
  while (performance.now() < deadlineMs) {
    const found = await fetch(inspector).then(
      (response) => response.json(),
      () => null,
    );
    const [target] = targetsSchema.safeParse(found).data ?? [];
    if (target !== undefined) return target.webSocketDebuggerUrl;
    await sleep(pollMs);
  }
  throw new Error(`the inspector did not open within ${openTimeoutMs} ms`);
}

function topFunctions(profile: z.infer<typeof profileSchema>['profile']): readonly ProfileLine[] {
  const names = new Map(
    profile.nodes.map(({ id, callFrame: { functionName, url } }) => [id, functionName || `in ${url}`]),
  );
  const times = new Map<string, number>();
  profile.samples.forEach((node, index) => {
    const name = names.get(node) ?? '';
    times.set(name, (times.get(name) ?? 0) + (profile.timeDeltas[index] ?? 0));
  });
  times.delete('(idle)');
  const total = [...times.values()].reduce((sum, time) => sum + time, 0);
  return [...times]
    .map(([name, time]) => ({ name, share: time / total }))
    .sort((a, b) => b.share - a.share)
    .slice(0, functionsMax);
}
