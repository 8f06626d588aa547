/** Formats the check before a restart. What several servers have in common is printed once. */
import type { CheckedServer, RestartCheck } from '#api/outage/restart-check.ts';
import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { shown } from './wording.ts';

export const verdictText = ({ safe }: CheckedServer): string => `safe to restart: ${safe}`;

/** Returns one line for each set of servers with the same sentences. */
function grouped(
  { servers }: RestartCheck,
  textsOf: (server: CheckedServer) => readonly DisplayText[],
): readonly string[] {
  const namesBySentence = new Map<string, string[]>();
  for (const server of servers)
    for (const text of textsOf(server)) {
      const sentence = shown(text);
      namesBySentence.set(sentence, [...(namesBySentence.get(sentence) ?? []), escapeControls(server.name)]);
    }
  const lines = new Map<string, string>();
  for (const [sentence, names] of namesBySentence) {
    const subject = names.length === servers.length && names.length > 1 ? 'All servers' : names.join(', ');
    lines.set(subject, `${lines.get(subject) ?? `${subject}:`} ${sentence}`);
  }
  return [...lines.values()];
}

/** The reasons against a restart, and then what it would apply and what was tested of that. */
export const findingsText = (check: RestartCheck, { areAccepted } = { areAccepted: false }): string =>
  [
    ...grouped(check, ({ obstacles }) => (areAccepted ? [] : obstacles.map(({ what }) => what))),
    ...grouped(check, ({ pendingChanges, basis }) => [
      ...pendingChanges,
      ...(basis === undefined ? [] : [basis]),
    ]),
  ].join('\n');

export function risksText({ risks, servers }: RestartCheck): string {
  const lines = risks.map(({ member, what }) => {
    const name = servers.find(({ id }) => id === member)?.name ?? `Server ${member}`;
    return `  * ${member === null ? '' : `${name}: `}${shown(what)}`;
  });
  return lines.length === 0 ? '' : ['Risks, most urgent first:', ...lines].join('\n');
}
