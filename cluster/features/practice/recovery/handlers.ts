/** Command handlers for manual recovery and the archive. */

import { epochOf } from '#api/history/log-ranges.ts';
import { fail, ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import type { RecoveryService } from './recovery-service.ts';

const notOpen = async () => fail(copiesErrors.notOpen());

export function recoveryHandlers(recovery: RecoveryService) {
  return {
    'recovery.inspect': () => recovery.scan(),
    'recovery.plan': ({ survivor }) => recovery.plan(survivor),
    'recovery.planRebuild': (request) => recovery.planRebuild(request),
    'recovery.rebuild': (request) => recovery.rebuild(request),
    'directory.modify': (action) => recovery.editDirectory(action),
    'recovery.read': async () => ok([...recovery.confirmations]),
    'recovery.vouch': async (confirmation) => ok(recovery.setConfirmation(confirmation)),
    'recovery.run': ({ plan }) => recovery.run(plan),
    'recovery.compare': async ({ member }) => {
      const compared = await recovery.recoverServers(null, null);
      if (!compared.ok) return compared;
      const { copies, histories, plan, ownWrites } = compared.value;
      const zxid = copies.find(({ myid }) => myid === member)?.lastZxid ?? null;
      return ok({ copies, histories, plan, ownWrites, lastEpoch: zxid && String(epochOf(Number(zxid))) });
    },
    'recovery.planServers': ({ survivor }) => recovery.recoverServers(survivor, null),
    'recovery.runServers': ({ survivor, plan }) => recovery.recoverServers(survivor, plan),
    'copies.select': notOpen,
    'copies.save': notOpen,
    'copies.close': notOpen,
    'archive.list': () => recovery.archive.list(),
    'archive.prune': ({ names }) => recovery.archive.prune(names),
  } satisfies Handlers;
}
