/** The shell script with the commands of the routine, which the CLI and the console save as a file. */
import configuration from './routine/configuration.sh?raw';
import copy from './routine/copy.sh?raw';
import examine from './routine/examine.sh?raw';
import header from './routine/header.sh?raw';
import logs from './routine/logs.sh?raw';
import network from './routine/network.sh?raw';
import notes from './routine/notes.sh?raw';
import process from './routine/process.sh?raw';
import repair from './routine/repair.sh?raw';
import service from './routine/service.sh?raw';
import verify from './routine/verify.sh?raw';

const parts = [header, process, configuration, network, logs, notes, examine, copy, repair, service, verify];

export const routineScript = { fileName: 'zk-routine.sh', text: parts.join('\n') };
