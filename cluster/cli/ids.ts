/** Formats and parses ids, which are decimal in the API and hexadecimal in ZooKeeper tools. */
import { InvalidArgumentError } from 'commander';
import { parseId } from '../base/ids.ts';

export function hexId(decimal: string): string {
  return `0x${BigInt(decimal).toString(16)}`;
}

export function parseSession(text: string): string {
  const id = parseId(text);
  if (id !== null) return id;
  throw new InvalidArgumentError('Expected a session id such as 0x100000004.');
}
