/** Adds the newest intact backup of a cluster to its recovery, if the backup has transactions that the disks lack. */

import { existsSync } from 'node:fs';
import type { RemoteBackup } from '#api/recovery/backups.ts';
import { hexId } from '#base/ids.ts';
import { ok } from '#base/result.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { verifyChecksum } from '#features/shared/tree-files/backup-format.ts';
import { isInFolder } from '#features/shared/tree-files/in-folder.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { remoteBackupMessages as messages } from '#i18n/messages/remote-backup.en.ts';
import { findBackups } from '../backups/backup-folders.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import { isServing, isUnknown } from '../repair-plan/predicates.ts';
import type { Incident } from './incident-folder.ts';
import type { RecoveryEnvironment } from './recovery-environment.ts';

type Examine = RecoveryEnvironment['examine'];

interface Offer extends Pick<RecoveryEnvironment, 'hosts' | 'incident' | 'operator'> {
  /** Muster's home. */
  readonly home: string;
}

/** Until a plan has changed a server, each run decides anew. A backup that has since been deleted cannot be compared. */
export function withdrawBackupOffer(incident: Incident): void {
  const { backup, ...earlier } = incident.state.earlier;
  if (backup !== undefined && !(incident.progress.value.hasChanges && existsSync(backup)))
    incident.update({ earlier });
}

export function withBackupOffer(examine: Examine, offer: Offer): Examine {
  const { incident } = offer;
  return async (folder, choices) => {
    const { verify = [] } = choices;
    const examined = await examine(folder, choices);
    if (!examined.ok) return examined;
    const backup = await findUsefulBackup(examined.value, offer);
    if (backup === null) return examined;
    const facts = {
      file: backup.file,
      zxid: hexId(backup.zxid),
      time: new Date(backup.takenAtMs).toISOString(),
    };
    if (verify.includes(backup.file))
      return incident.state.earlier['backup'] === backup.file
        ? ok(withReason(examined.value, messages.used(facts)))
        : examined;
    // A person who has named a backup may have done so to avoid the newest one.
    if (needsPerson(examined.value) || verify.some((path) => !isInFolder(path, incident.folder))) {
      notify(offer, messages.available(facts));
      return examined;
    }
    const extended = await examine(folder, { ...choices, verify: [...verify, backup.file] });
    if (!extended.ok) return extended;
    const { foreign, unproven, members } = extended.value.context;
    // The cluster may have been installed anew on the same hosts.
    if (foreign.length > 0 || (unproven.length > 0 && members.some(({ data }) => data.kind === 'known'))) {
      notify(offer, messages.otherHistory(facts));
      return examined;
    }
    incident.update({ earlier: { ...incident.state.earlier, backup: backup.file } });
    return ok(withReason(extended.value, messages.used(facts)));
  };
}

const withReason = ({ repair, ...examined }: Examination, reason: DisplayText): Examination => ({
  ...examined,
  repair: repair && { ...repair, reasons: [reason, ...repair.reasons] },
});

function notify({ incident, operator }: Offer, text: DisplayText): void {
  operator.report(text);
  incident.progress.notify(text);
}

/** A serving cluster may have been reset on purpose, and a volume of logs may only need to be mounted. */
const needsPerson = ({ context, repair }: Examination) =>
  context.members.some(isServing) || repair?.decision === 'noLogs';

async function findUsefulBackup(examined: Examination, offer: Offer): Promise<RemoteBackup | null> {
  const { home, hosts } = offer;
  const { members } = examined.context;
  if (members.some(isUnknown) || examined.context.foreign.length > 0) return null;
  const reached = Math.max(
    ...members.flatMap(({ data: { files }, memoryZxid }) => [
      files?.lastZxid ?? 0,
      files?.votedZxid ?? 0,
      memoryZxid ?? 0,
    ]),
  );
  const lost = needsPerson(examined) ? [] : (examined.repair?.loss?.ranges ?? []);
  const firstLacking = Math.min(reached + 1, ...lost.map(({ from }) => from));
  const listed = await tryFileOperation(() =>
    findBackups(
      home,
      hosts.flatMap(({ id, identity = id }) => [id, identity]),
    ),
  );
  if (!listed.ok) notify(offer, listed.error.what);
  const { backups = [], unreadable = [] } = listed.ok ? listed.value : {};
  const skip = (server: string, problem: DisplayText) => notify(offer, messages.notUsed({ server, problem }));
  for (const { name, problem } of unreadable) skip(name, problem);
  // An incomplete backup can be more recent and still have fewer transactions.
  for (const backup of backups.toReversed().filter(({ zxid }) => Number(zxid) >= firstLacking)) {
    const isOutdated =
      backup.incomplete !== undefined &&
      backups.some((it) => it.incomplete === undefined && Number(it.zxid) >= Number(backup.zxid));
    if (isOutdated) continue;
    try {
      await verifyChecksum(backup.file);
      return backup;
    } catch (failure) {
      skip(backup.file, errorText(failure));
    }
  }
  return null;
}
