import { act, renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { ok } from '#base/result.ts';
import type { Operations } from '#renderer/bridge/operations.ts';
import { OperationsProvider } from '../context/operations-context.tsx';
import { useCommand } from './use-command.ts';

it("shows the latest command's result regardless of response order", async () => {
  const responses: (() => void)[] = [];
  const sendCommand = (_name: string, { drill }: { drill: string }) =>
    new Promise((resolve) => responses.push(() => resolve(ok(drill))));
  const operations = { sendCommand } as unknown as Operations;
  const { result } = renderHook(() => useCommand('drill.history'), {
    wrapper: ({ children }) => <OperationsProvider operations={operations}>{children}</OperationsProvider>,
  });
  await act(async () => {
    void result.current.send({ drill: 'first' });
    void result.current.send({ drill: 'second' });
  });
  await act(async () => responses[1]?.());
  await act(async () => responses[0]?.());
  expect(result.current.state).toEqual({ kind: 'done', value: 'second' });

  await act(async () => void result.current.send({ drill: 'third' }));
  act(() => result.current.clear());
  await act(async () => responses[2]?.());
  expect(result.current.state).toEqual({ kind: 'idle' });
});
