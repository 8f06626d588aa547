/** What a client that said it only reads may ask. Everything else is refused: a new command changes until it is listed. */
import type { CommandName } from './commands.ts';

/** Nothing is different afterwards: not in the ensemble, and in no file that somebody else knows of. */
const reading: ReadonlySet<CommandName> = new Set<CommandName>([
  'ensemble.read',
  'instance.list',
  // How one reaches an ensemble is no part of it; its own protection is kept by its server.
  ...(['connection.list', 'connection.try', 'connection.open', 'connection.close'] as const),
  ...(['connection.save', 'connection.forget', 'connection.protect'] as const),
  'timeline.read',
  'words.read',
  'fault.list',
  'fault.plan',
  'faultSchedule.read',
  'change.plan',
  'action.plan',
  'workload.read',
  ...(['recovery.survey', 'recovery.plan', 'recovery.planRefounding', 'recovery.read'] as const),
  ...(['backup.list', 'backup.verify', 'backup.compare', 'backup.plan'] as const),
  ...(['moment.list', 'moment.get', 'work.list', 'archive.list'] as const),
  ...(['znode.get', 'znode.stat', 'znode.acl', 'znode.acls', 'znode.children'] as const),
  ...(['znode.sync', 'znode.history', 'znode.past'] as const),
  ...(['tree.children', 'tree.natures', 'tree.plan', 'tree.survey', 'tree.planCopy'] as const),
  // A search can be given up, and a tree can travel to the browser and back, to be looked at.
  ...(['tree.search', 'tree.progress', 'tree.giveUp'] as const),
  ...(['tree.pack', 'tree.openFile', 'tree.writeFile', 'tree.readFile'] as const),
  // As whom the console is connected: what it may read then is still only read.
  ...(['identity.read', 'identity.add', 'identity.forget'] as const),
  ...(['log.read', 'log.search', 'log.find'] as const),
  ...(['session.list', 'session.show', 'watch.list'] as const),
  ...(['recording.show', 'recording.read'] as const),
  ...(['drill.list', 'drill.show', 'drill.read', 'drill.history', 'drill.report'] as const),
  ...(['drill.document', 'drill.files', 'drill.source', 'drill.check', 'drill.campaigns'] as const),
]);

export function changesSomething(name: CommandName): boolean {
  return !reading.has(name);
}
