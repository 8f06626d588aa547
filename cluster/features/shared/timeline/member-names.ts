/** Names members as the subject of a sentence. */
import { type DisplayText, joinText } from '#i18n/message.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';

export function nameMembers(
  members: readonly number[],
  leaders: readonly (number | null)[] = [],
): DisplayText {
  const [member = 0] = members;
  if (members.length <= 1) return (leaders.includes(member) ? messages.leader : messages.member)({ member });
  const names = members.map((id) => (leaders.includes(id) ? messages.leaderAmong({ member: id }) : id));
  return messages.members({ members: joinText(names.slice(0, -1), ', '), last: names.at(-1) });
}
