/** A process as its program and pid. A client without another name is called the same. */
import type { ClientReference } from '#api/traffic/clients.ts';
import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { requestsMessages } from '#i18n/messages/requests.en.ts';

export function processText({ program, pid }: NonNullable<ClientReference['process']>): DisplayText {
  return requestsMessages.program({ program: escapeControls(program), pid: String(pid) });
}
