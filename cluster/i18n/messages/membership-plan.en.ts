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
  runsWithOldList:
    'These servers still run with the server list from before an edit, so they are restarted: {servers}.',
  countsMore:
    'These servers still count voters that their files no longer list: {servers}. Those voters could form a quorum, so they may have writes that no listed server has.',
  unknownWithoutQuorum:
    'The configuration of these servers was edited after their start, and they do not report their server list: {servers}. They find no quorum, so the plan restarts them with the list in their files.',
  unknownInQuorum:
    'The configuration of the leader was edited after its start, and it does not report its server list. If it counts more voters than its files list, the stop of {servers} can end the service.',
  listInFiles: 'The files list {lines}.',
  retired: {
    one: 'The newest server list omits {servers}, which does not serve, so Muster leaves that server as it is. Remove it from the sources, and disable its service if it is retired.',
    other:
      'The newest server list omits {servers}, which do not serve, so Muster leaves those servers as they are. Remove them from the sources, and disable their services if they are retired.',
  },
  notListed: {
    one: 'The newest server list omits {servers}, which does not serve. Nothing shows that it was a member. If it is new, add its `server.N` line to every list, including its own, restart the members in turn, and start it. If it is retired, remove it from the sources.',
    other:
      'The newest server list omits {servers}, which do not serve. Nothing shows that they were members. If they are new, add their `server.N` lines to every list, including their own, restart the members in turn, and start them. If they are retired, remove them from the sources.',
  },
  notInDynamicList: {
    one: 'The newest server list omits {servers}, which does not serve. Nothing shows that it was a member. If it is new, start it with a list that has its own line, and add it with `reconfig -add`. If it is retired, remove it from the sources.',
    other:
      'The newest server list omits {servers}, which do not serve. Nothing shows that they were members. If they are new, start each with a list that has its own line, and add it with `reconfig -add`. If they are retired, remove them from the sources.',
  },
  notYetListed: {
    one: 'The configurations list {servers}, which does not serve, but the running members still use their old list. Restart the members in turn with the leader last, and start that server.',
    other:
      'The configurations list {servers}, which do not serve, but the running members still use their old list. Restart the members in turn with the leader last, and start those servers.',
  },
  servesUnlisted:
    'These servers serve, although the newest server list omits them: {servers}. Add a new server to every list, and stop a retired one.',
});
