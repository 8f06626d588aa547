/** English messages for monitoring remote ensembles. */
import { defineMessages } from '../message.ts';

export const monitoringMessages = defineMessages('monitoring', {
  invalidAdminPorts:
    'Invalid AdminServer port "{setting}". Use numbers from 1 to 65535, separated by commas.',
  adminPortCount:
    'Give one AdminServer port for all hosts, or one for each of the {servers} servers. Servers on the same host need different ports.',
});
