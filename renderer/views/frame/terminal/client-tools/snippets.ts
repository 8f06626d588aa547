/** Builds runnable client examples from a connection string. */

import { shellQuote } from '#base/command-text.ts';
import { formatConnectString, parseConnectString } from '#base/connect-string.ts';
import { programSnippets } from './program-snippets.ts';
import { serviceSnippets } from './service-snippets.ts';
import type { Snippet } from './snippet.ts';

/** Returns the examples in display order, or none until a valid connection string is known. */
export function snippetsFor(connectString: string): readonly Snippet[] {
  const parsed = parseConnectString(connectString);
  if (!parsed.ok) return [];
  const connect = formatConnectString(parsed.value);
  const target = { ...parsed.value, connect, hosts: formatConnectString({ ...parsed.value, chroot: '' }) };
  const zkCli: Snippet = {
    id: 'zkcli',
    name: 'zkCli.sh',
    note: 'connect.note.zkcli',
    files: [{ name: null, language: 'shell', text: `zkCli.sh -server ${shellQuote(connect)}` }],
  };
  return [zkCli, ...programSnippets(target), ...serviceSnippets(target)];
}
