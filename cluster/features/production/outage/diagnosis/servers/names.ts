/** Names a server of the evidence as the plan names its member. */
import { escapeControls } from '#base/command-text.ts';
import { isLoopback } from '#base/loopback.ts';
import type { DisplayText } from '#i18n/message.ts';
import { diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import { serverName } from '../../repair-plan/names.ts';
import type { Site } from '../../repair-plan/site.ts';
import type { Participant } from './ensemble.ts';
import { factOf } from './queries.ts';

export function originalOf(server: Participant | undefined): Site['original'] {
  const { originalId, originalName } = server?.manifest?.values ?? {};
  return originalName === undefined
    ? undefined
    : { id: originalId ? Number(originalId) : null, name: originalName };
}

/** `host` is the name that a peer has logged for a server whose own files are missing. */
export function serverText(
  server: Participant | undefined,
  member = server?.id ?? null,
  host?: string,
): DisplayText {
  const original = originalOf(server);
  if (original !== undefined) return serverName(original.id, original.name);
  const numbered = member === null ? messages.unnamedServer : messages.serverWithId({ member });
  if (server === undefined)
    return host === undefined || isLoopback(host) ? numbered : serverName(member, host);
  const isFileName = server.streams.some(({ file }) => file === server.name);
  if (!isFileName && !/^(?:server[ -])?\d+$/.test(server.name)) return serverName(member, server.name);
  // Several servers can run on the host that a log names, so the id stays.
  const name = escapeControls(factOf(server, 'hostName') ?? '');
  if (name === '') return numbered;
  return member === null ? messages.namedServer({ name }) : messages.namedServerWithId({ member, name });
}
