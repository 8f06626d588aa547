/** Ids of sessions on the command line: written as ZooKeeper does, read in either form. */
import { InvalidArgumentError } from 'commander';
import { parseId } from '../base/ids.ts';

/** `session`: decimal, as the API has it. */
export function hexSession(session: string): string {
  return `0x${BigInt(session).toString(16)}`;
}

export function parseSession(text: string): string {
  const id = parseId(text);
  if (id !== null) return id;
  throw new InvalidArgumentError('Expected a session id such as 0x100000004.');
}
