/** Names members and znodes in a sentence. */

import { escapeControls } from '#base/command-text.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { diagnosisMessages } from '#i18n/messages/diagnosis.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import { serviceMessages } from '#i18n/messages/service.en.ts';
import type { Member } from './situation.ts';

/** The one name of a server in every sentence: that of its source or its host, and without one "server 3". */
export function serverName(id: number | null, name: string): DisplayText {
  if (!/^server[ -]?\d+$|^\d+$/.test(name)) return escapeControls(name);
  return id === null ? messages.theServer : diagnosisMessages.serverWithId({ member: id });
}

type Named = Pick<Member, 'id'> & { readonly site: Pick<Member['site'], 'name' | 'original'> };

export const memberName = ({ id, site: { name, original } }: Named): DisplayText =>
  original === undefined ? serverName(id, name) : serverName(original.id, original.name);

export const memberNames = (members: readonly Named[]): DisplayText =>
  joinText(members.map(memberName), ', ');

export const namesAmong = (members: readonly Named[], total: number): DisplayText =>
  members.length === total && total > 1 ? serviceMessages.allServers : memberNames(members);

export const lineList = (lines: readonly string[]): string => lines.map((line) => `\`${line}\``).join(', ');

const listedPathsMax = 10;

export function pathList(paths: readonly string[]): { readonly count: number; readonly paths: string } {
  const listed = paths.slice(0, listedPathsMax).map((path) => `\`${escapeControls(path)}\``);
  return {
    count: paths.length,
    paths: [...listed, ...(paths.length > listed.length ? ['…'] : [])].join(', '),
  };
}
