/** Message keys for log entry operations. */
import type { LogOperation } from '#api/history/log.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export const operationLabels: Readonly<Record<LogOperation, LabelKey>> = {
  noop: 'operation.noop',
  membership: 'operation.membership',
  createSession: 'operation.createSession',
  attachSession: 'operation.attachSession',
  closeSession: 'operation.closeSession',
  expireSession: 'operation.expireSession',
  describeEnsemble: 'operation.describeEnsemble',
  deleteContainer: 'operation.deleteContainer',
  restore: 'operation.restore',
  create: 'operation.create',
  delete: 'operation.delete',
  setData: 'operation.setData',
  setAcl: 'operation.setAcl',
  check: 'operation.check',
  multi: 'operation.multi',
  error: 'log.operation.error',
  corrupt: 'log.operation.corrupt',
  unknown: 'operation.unknown',
};
