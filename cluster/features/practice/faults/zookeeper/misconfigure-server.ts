/** Injects a configuration error into a ZooKeeper server's files (fault F21). */

import { readFileSync } from 'node:fs';
import { listedServersMax } from '#api/faults/kinds/misconfigure.ts';
import { fail, ok } from '#base/result.ts';
import { parseJvmFlags } from '#control/drivers/zookeeper/configuration.ts';
import { hostsOption } from '#control/drivers/zookeeper/hosts-file.ts';
import {
  readIfPresent,
  ServerDirectory,
  writeServerFile,
} from '#control/drivers/zookeeper/server-directory.ts';
import { invalidInput } from '#control/supervisor/failures.ts';
import { planPorts } from '#control/supervisor/ports.ts';
import { joinText } from '#i18n/message.ts';
import { faultsErrors } from '#i18n/messages/faults.en.ts';
import { zookeeperFaultsMessages as messages } from '#i18n/messages/zookeeper-faults.en.ts';
import type { EngineFaults, FaultContext } from '../fault-context.ts';
import type { FaultHandle } from '../fault-handle.ts';
import { restartAfterInjection, terminateProcess } from '../process-faults.ts';
import { type ConfigurationChange, changedKeys, pathOf } from './configuration-file.ts';
import { fileOf, withMistake } from './mistakes.ts';
import { makeDatabaseReadOnly } from './read-only-database.ts';

export const misconfigureServer: EngineFaults['misconfigure'] = async (
  context,
  handle,
  { member, fault },
) => {
  const { id } = member;
  const { setting } = fault;
  if (setting === 'dataPermissions') return makeDatabaseReadOnly(context, handle, member);
  const usingDns = setting === 'peerNames' ? serverUsingDns(context) : null;
  if (usingDns !== null)
    return fail(invalidInput(messages.needsHostsFile({ id: usingDns, option: hostsOption })));
  const ports = await planPorts(Array.from({ length: 2 * listedServersMax }, () => 0));
  if (ports === null) return fail(faultsErrors.misconfigureNoPort({ member: id }));
  const unused = [...ports];
  const file = fileOf({ setting });
  const path = pathOf(context.ensembleStore.path, { member: id, file });
  const before = readFileSync(path, 'utf8');
  const after = withMistake(
    before,
    { ...fault, setting },
    {
      id,
      ids: context.memberProcesses.ids,
      unusedPort: () => unused.pop() ?? 0,
    },
  );
  const listsOnlyItself = fault.setting === 'serverList' && String(fault.value ?? id) === String(id);
  const epoch = listsOnlyItself
    ? new ServerDirectory(context.ensembleStore.path, id).readEpoch('currentEpoch')
    : null;
  const change: ConfigurationChange = {
    kind: 'configurationFile',
    member: id,
    file,
    before,
    after,
    ...(epoch !== null && { epoch }),
  };
  const keys = changedKeys(change);
  if (keys.length === 0) return fail(invalidInput(messages.unchanged({ file, id })));
  const other = overlappingFault(handle, change);
  if (other !== null) return fail(invalidInput(messages.alreadyChanged({ file, id, fault: other })));
  const recorded = handle.addUndoStep(change);
  if (!recorded.ok) return recorded;
  writeServerFile(path, after);
  const stopped = await terminateProcess(context, handle, { member, mode: 'stop' });
  if (!stopped.ok) return stopped;
  handle.log(messages.fileChanged({ file, keys: joinText(keys, ', ') }), id);
  if (stopped.value === 'ended') await restartAfterInjection(handle, member);
  return ok(null);
};

/** Every server resolves the names, because votes carry the sender's server list. */
function serverUsingDns({ ensembleStore, memberProcesses }: FaultContext): number | null {
  const optionsOf = (id: number) =>
    parseJvmFlags(readIfPresent(new ServerDirectory(ensembleStore.path, id).javaEnvFile) ?? '');
  return memberProcesses.ids.find((id) => !optionsOf(id).includes(hostsOption)) ?? null;
}

/** Two changes to one property could not be undone in any order. */
function overlappingFault({ others }: FaultHandle, change: ConfigurationChange): string | null {
  const keys = changedKeys(change);
  const overlapping = others.find(({ owed }) =>
    owed.some(
      (step) =>
        step.kind === 'configurationFile' &&
        step.member === change.member &&
        step.file === change.file &&
        changedKeys(step).some((key) => keys.includes(key)),
    ),
  );
  return overlapping?.record.id ?? null;
}
