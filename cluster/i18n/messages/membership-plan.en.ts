/** English messages about the server list in a repair plan. */
import { defineMessages } from '../message.ts';

export const membershipPlanMessages = defineMessages('membershipPlan', {
  edit: 'The server list of {server} changes from {before} to {after}.',
  noServers: 'no servers',
  editReason:
    'The new list is that of the newest data. If the old one belongs to a change of membership that you have begun, complete that change by hand instead.',
  confirm: 'To accept this server list, repeat the command with `--confirm {id}`.',
  confirmInConsole: 'The plan needs your decision about the server list.',
  confirmed: 'This server list was confirmed: {summary}',
  undecided:
    'The evidence does not show which server list is the right one: servers {first}, or servers {second}.',
  chooseList: 'Give every member this list, and start no other server: {lines}.',
  changed:
    'The members were servers {before} when the repair began, but the server list now has {after}. If that is not intended, correct the list on each server.',
  obsoleteQuorum: 'The serving quorum has an outdated server list. The newest one has servers {roles}.',
  retired: {
    one: 'The newest server list omits {servers}, so Muster leaves that server as it is. Remove it from the sources, and disable its service if it is retired.',
    other:
      'The newest server list omits {servers}, so Muster leaves those servers as they are. Remove them from the sources, and disable their services if they are retired.',
  },
});
