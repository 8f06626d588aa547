/** Saves an undo file before a `set`, `delete` or `setACL` of one znode. Without the file, nothing is written. */
import { isConnectionError } from '#api/connection-errors.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { isMasked } from '#api/tree/acl.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import { fail, ok } from '#base/result.ts';
import { explainFailure, rejectionFailure } from '#client/failure.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type { Znodes } from '#control/console-server/ports.ts';
import type { Stat } from '#engine/store/records.ts';
import { decodeBytes } from '#features/shared/znodes/client/znode-convert.ts';
import { undoLoginWarnings } from '#features/shared/znodes/subtree/set-acls.ts';
import { type LoggedWrite, withUndoLog } from '#features/shared/znodes/subtree/undo-log.ts';
import { Warnings, warningsField } from '#features/shared/znodes/subtree/warnings.ts';
import { childrenCreated } from '#features/shared/znodes/subtree/znode-facts.ts';
import { digestOf, type UndoRecord } from '#features/shared/znodes/undo/files/undo-format.ts';
import { encodeAcl, encodeOld } from '#features/shared/znodes/undo/files/undo-records.ts';
import type { DisplayText } from '#i18n/message.ts';
import { bulkWriteErrors, bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import type { UndoTarget } from './list-files.ts';

const conditionalAttemptsMax = 5;
const anyVersion = -1;

interface SingleWrite<Value> {
  readonly operation: 'set' | 'delete' | 'acl';
  readonly path: string;
  /** The data version, or for `acl` the ACL version, that the user expects. */
  readonly version: number;
  readonly undo?: UndoRule;
  /** Describes what the write leaves, given the version that the znode then has. */
  readonly leaves: (version: number) => Pick<UndoRecord, 'change' | 'value' | 'acl'>;
  readonly send: (version: number) => Outcome<Value>;
}

export function singleWriteHandlers(target: UndoTarget, znodes: Pick<Znodes, 'set' | 'setAcl' | 'remove'>) {
  const resultOf = <Value>({ written, warnings, ...undo }: LoggedWrite<Value>) => ({
    ...written,
    ...undo,
    ...warningsField(warnings),
  });
  return {
    async 'znode.set'(input) {
      const set = await writeWithUndo(target, {
        ...input,
        operation: 'set',
        leaves: (version) => ({
          change: 'changed',
          value: { digest: digestOf(decodeBytes(input.data)), version },
        }),
        send: (version) => znodes.set({ ...input, version }),
      });
      return set.ok ? ok(resultOf(set.value)) : set;
    },
    async 'znode.setAcl'(input) {
      const identities = await target.identities();
      if (!identities.ok) return identities;
      const set = await writeWithUndo(target, {
        ...input,
        operation: 'acl',
        leaves: (version) => ({ change: 'changed', acl: { entries: encodeAcl(input.acl), version } }),
        send: (version) => znodes.setAcl({ ...input, version }),
      });
      if (!set.ok) return set;
      const ofLogin = set.value.undo === undefined ? [] : undoLoginWarnings(input, identities.value);
      return ok(resultOf({ ...set.value, warnings: [...set.value.warnings, ...ofLogin] }));
    },
    async 'znode.delete'(input) {
      const deleted = await writeWithUndo(target, {
        ...input,
        operation: 'delete',
        leaves: () => ({ change: 'deleted' }),
        send: (version) => znodes.remove({ ...input, version }),
      });
      return deleted.ok ? ok(resultOf({ ...deleted.value, written: {} })) : deleted;
    },
  } satisfies Handlers;
}

/** The write is conditional on the saved version, and starts again if another client was faster. */
async function writeWithUndo<Value>(
  target: UndoTarget,
  write: SingleWrite<Value>,
): Outcome<LoggedWrite<Value>> {
  const { operation, path, undo: rule } = write;
  if (!target.undoFolder.isEnabled || rule === 'off') {
    const sent = await write.send(write.version);
    return sent.ok ? ok({ written: sent.value, warnings: [] }) : sent;
  }
  for (let attempt = 1; attempt <= conditionalAttemptsMax; attempt += 1) {
    const read = await readOld(target, write);
    if (!read.ok)
      return read.error.code === 'noAuth' ? notSaved(bulkWriteMessages.undoHidden({ path })) : read;
    const { stat, acl, data } = read.value;
    const version = operation === 'acl' ? stat.aversion : stat.version;
    if (write.version !== anyVersion && write.version !== version) return fail(badVersion(write));
    const isEphemeral = stat.ephemeralOwner !== 0;
    if (operation === 'delete' && !isEphemeral && isMasked(acl))
      return notSaved(bulkWriteMessages.undoHidden({ path }));
    const old = encodeOld({ ...stat, data, acl, sequence: childrenCreated(stat) });
    const logged = await withUndoLog(target, { operation, path, rule, isSingle: true }, async (log) => {
      log.save({ path, ...write.leaves(version + 1), old, ...(isEphemeral && { isEphemeral }) });
      const unsaved = (await log.commit()) ?? (await findReplacement(target, write, stat));
      if (unsaved !== null) return fail(unsaved);
      const sent = await write.send(version);
      if (sent.ok || isConnectionError(sent.error)) log.sent([path]);
      return sent;
    });
    if (!logged.ok && logged.error.code === 'badVersion' && write.version === anyVersion) continue;
    if (!logged.ok || operation !== 'delete' || !isEphemeral) return logged;
    const limits = new Warnings();
    limits.add('ephemeralsDeleted', path);
    return ok({ ...logged.value, warnings: [...logged.value.warnings, ...limits.list] });
  }
  return notSaved(bulkWriteMessages.undoContended({ path }));
}

const notSaved = (problem: DisplayText) => fail(bulkWriteErrors.undoNotSaved({ problem }));

/** The error that the server would give. The write is not sent, because the version could match by then. */
function badVersion({ operation, path, version }: SingleWrite<unknown>): ApiError {
  const requests = {
    set: { kind: 'setData', path, version, data: null },
    delete: { kind: 'delete', path, version },
    acl: { kind: 'setAcl', path, version, acl: [] },
  } as const;
  return explainFailure(rejectionFailure(requests[operation], 'badVersion'));
}

/** A znode that was deleted and created again while its file was saved can have the same version. */
async function findReplacement(
  { request }: UndoTarget,
  write: SingleWrite<unknown>,
  { czxid }: Stat,
): Promise<ApiError | null> {
  const read = await request(write.path, (client) => client.getAcl(write.path));
  if (!read.ok) return read.error;
  return read.value.stat.czxid === czxid ? null : badVersion(write);
}

/** An ACL change leaves the value, so it needs no READ permission. */
function readOld({ request }: UndoTarget, { operation, path }: SingleWrite<unknown>) {
  return request(path, async (client) => {
    const [synced, header, value] = await Promise.all([
      client.sync(path),
      client.getAcl(path),
      operation === 'acl' ? null : client.getNullableData(path),
    ]);
    if (!synced.ok) return synced;
    if (value?.ok === false) return value;
    return header.ok ? ok({ ...header.value, ...value?.value }) : header;
  });
}
