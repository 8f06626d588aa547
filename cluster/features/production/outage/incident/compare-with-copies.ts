/** Sets the earlier copies beside the data of the serving quorum, for a person who must choose between them. */
import { basename } from 'node:path';
import type { ServiceReport } from '#api/outage/service-report.ts';
import { escapeControls } from '#base/command-text.ts';
import { hex } from '#base/ids.ts';
import { serviceMessages as messages } from '#i18n/messages/service.en.ts';
import { memberNames } from '../repair-plan/names.ts';
import { missingFrom } from '../repair-plan/predicates.ts';
import type { DataFiles, RepairSituation } from '../repair-plan/situation.ts';

const sizeOf = ({ lastZxid, znodes }: DataFiles) =>
  lastZxid === 0
    ? { znodes: messages.empty, zxid: '-' }
    : { znodes: String(znodes || '-'), zxid: hex(lastZxid) };

/** Returns undefined unless a copy has writes that the leader lacks. */
export function compareWithCopies({ members, earlier, unproven }: RepairSituation): ServiceReport['copies'] {
  const own = members.find(({ isLeader }) => isLeader)?.data.files;
  const ahead = (earlier?.copies ?? []).filter((copy) => own && missingFrom(own, copy).writes > 0);
  if (own === undefined || ahead.length === 0) return undefined;
  const copies = ahead.map((copy) => {
    const paths = copy.paths.map(escapeControls);
    const origin = unproven.find(({ path }) => paths.includes(path));
    const named = origin?.hosts.join(', ') || messages.unknownHosts;
    const hosts = origin?.isFromOtherHosts ? messages.otherHosts({ hosts: named }) : origin ? named : '';
    return { name: basename(paths[0] ?? ''), ...sizeOf(copy), hosts };
  });
  const hosts = memberNames(members);
  return [...copies, { name: messages.serversRow, ...sizeOf(own), hosts }];
}
