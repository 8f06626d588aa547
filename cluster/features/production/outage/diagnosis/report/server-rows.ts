/** Names the servers of an incident, and selects one row of the data chart for each. */

import type { ComparedCopy, CopiesComparison } from '#api/outage/data-copies.ts';
import type { IncidentServer } from '#api/outage/incidents.ts';
import type { DisplayText } from '#i18n/message.ts';
import { asTitle } from '#i18n/message.ts';
import { diagnosisReportMessages } from '#i18n/messages/diagnosis-report.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';

export const serverLabel = ({ id: member, label }: Pick<IncidentServer, 'id' | 'label'>): DisplayText =>
  label ?? (member === null ? planMessages.theServer : diagnosisReportMessages.server({ member }));

/** The name at the start of a line. A host's name keeps its case. */
export function serverTitle(server: Pick<IncidentServer, 'id' | 'label'>): DisplayText {
  const label = serverLabel(server);
  return typeof label === 'string' ? label : asTitle(label);
}

export interface CopyRow {
  readonly copy: ComparedCopy;
  readonly label: DisplayText;
}

/** A comparison also has the copies of other collections and the backups, which are `earlier`. */
export function serverRows(
  { copies }: CopiesComparison,
  collection: string,
  servers: readonly IncidentServer[],
) {
  const partsOf = ({ folders }: ComparedCopy) => folders[0]?.split(/[/\\:]/) ?? [];
  const own = copies.filter((copy) => partsOf(copy)[0] === collection);
  const current = own.map((copy): CopyRow => {
    const hasOwnId = copy.myid !== null && own.filter(({ myid }) => myid === copy.myid).length === 1;
    const server =
      servers.find(({ name }) => name === partsOf(copy)[1]) ??
      servers.find(({ id }) => hasOwnId && id === copy.myid);
    return { copy, label: server ? serverTitle(server) : copy.name };
  });
  const earlier = copies.flatMap((copy) => (own.includes(copy) ? [] : { copy, label: copy.name }));
  return { current, earlier };
}
