/** Operations on members, links, ensemble settings and the running drill. */

import type { Groups } from '#renderer/format/groups.ts';
import type { MemberOperation } from '#renderer/store/operation.ts';
import { selectMembers } from '#renderer/store/selectors.ts';
import type { Store } from '#renderer/store/store.ts';
import type { Channel } from './channel.ts';
import type { Operations } from './operations.ts';
import type { Tracker } from './tracker.ts';

export function memberOperations(options: {
  readonly store: Store;
  readonly channel: Channel;
  readonly tracker: Tracker;
}): Pick<Operations, 'operateMember' | 'heal' | 'takeBackup' | 'operateDrill' | 'changeSettings'> {
  const { store, channel, tracker } = options;

  function partition(groups: Groups) {
    const mutable = groups.map((group) => [...group]);
    return channel.command('partition', { groups: mutable });
  }

  function run(operation: MemberOperation, member: number) {
    switch (operation) {
      case 'isolate': {
        const others = selectMembers(store.getState()).flatMap(({ id }) => (id === member ? [] : [id]));
        return partition(others.length === 0 ? [[member]] : [[member], others]);
      }
      case 'transfer':
        return channel.command('action.run', { action: { kind: 'transfer', to: member } });
      case 'snapshot':
        return channel.command('action.run', { action: { kind: 'snapshot', member } });
      case 'replace':
        // Runs in the background. Progress appears in the events and in cluster health.
        return channel.command('change.start', { change: { kind: 'replace', member } });
      case 'campaign':
        return channel.command('action.run', { action: { kind: 'campaign', member } });
      default:
        return channel.command(`member.${operation}`, { member });
    }
  }

  return {
    operateMember(operation, member) {
      void tracker.track<unknown>({ kind: 'member', operation, member }, () => run(operation, member));
    },
    async changeSettings(update) {
      const changed = await tracker.track({ kind: 'settings' }, () =>
        channel.command('settings.change', update),
      );
      return changed.ok;
    },
    takeBackup() {
      void tracker.track({ kind: 'backup' }, () => channel.command('backup.take', { to: null }));
    },
    operateDrill(action) {
      void tracker.track<unknown>({ kind: 'drill', action }, () => channel.command(`drill.${action}`, {}));
    },
    heal() {
      void tracker.track({ kind: 'heal' }, () => channel.command('heal', {}));
    },
  };
}
