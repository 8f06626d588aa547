/** Who has repaired a failure of the local ensemble, how, and how soon it was healthy again. */
import { defineMessages } from '../message.ts';

export const repairMessages = defineMessages('repair', {
  operator: 'the operator',
  autopilot: 'the autopilot',
  timer: 'Muster',
  outside: 'another process',

  started: 'started {who}',
  stopped: 'stopped {who}',
  resumed: 'resumed {who}',
  restarted: 'restarted {who}',
  replaced: 'replaced {who}',
  added: 'added {who}',
  promoted: 'promoted {who}',
  removed: 'removed {who}',
  failedToAdd: 'failed to add {who}',
  failedToPromote: 'failed to promote {who}',
  failedToRemove: 'failed to remove {who}',
  failedToReplace: 'failed to replace {who}',
  transferred: 'moved the leadership off {who}',
  drained: 'moved the clients off {who}',
  repairedLinks: 'repaired the network of {who}',
  repairedClientLinks: 'repaired the client network of {who}',
  repairedDisk: 'repaired the disk of {who}',
  repairedClock: 'repaired the clock of {who}',
  corrected: 'corrected the configuration of {who}',
  stoppedLoad: 'stopped the misbehaving clients of {who}',
  stoppedRemovedMembers: 'stopped the old process of {who}',
  repairedClient: 'repaired the network of {client}',
  undidFault: 'undid the fault "{fault}"',
  undidClientFault: 'undid the fault of {client}',
  beganRecovery: 'began a forced recovery',
  beganRebuild: 'began a rebuild',
  undoneLabel: 'undid the fault',

  unspecified: 'A repair was made.',
  done: '{actor} {action}.',
  doneOnTime: 'The fault reached its set duration, and Muster {action}.',
  noneObserved: 'The ensemble was healthy after {duration}. No repair was observed.',
  doneAfter: '{actor} {action} after {duration}.',
  ended: 'The fault "{fault}" no longer has an effect.',

  compared: 'Time to health: {manual} by hand, {autopilot} with the autopilot.',
  comparedUnaided:
    'Time to health: {manual} by hand, {autopilot} with the autopilot, which repaired nothing.',

  willStart: 'The autopilot will start member {member}.',
  willResume: 'The autopilot will resume member {member}.',
  willRestart: 'The autopilot will restart member {member}.',
  willReplace: 'The autopilot will replace member {member}.',
  mustDecide:
    'The autopilot stops here. It cannot know whether the lost data will return, or which writes you can give up.',
  willNot: 'The autopilot leaves this step to you.',
});
