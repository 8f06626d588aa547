import { expect, it } from 'vitest';
import { withoutProbes } from './probe-entries.ts';

it("hides the lines of a probe, and keeps those of a client's connection", () => {
  const probeLines = [
    'Accepted socket connection from /10.0.0.9:4001',
    'Processing mntr command from /10.0.0.9:4001',
    'Closed socket connection for client /10.0.0.9:4001 (no session established for client)',
  ];
  const otherLines = [
    'Accepted socket connection from /10.0.0.9:4002',
    'Closed socket connection for client /10.0.0.9:4002 (no session established for client)',
    'Processing srst command from /10.0.0.9:4003',
  ];
  const entries = [...probeLines, ...otherLines].map((text, at) => ({
    id: text,
    member: 1,
    at,
    level: 'info' as const,
    text,
  }));
  expect(withoutProbes(entries).map(({ text }) => text)).toEqual(otherLines);
});
