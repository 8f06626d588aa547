/** The shell functions of the routine, as the one file that an operator loads on each server. */
import text from './zk-routine.sh?raw';

export const routineScript = { fileName: 'zk-routine.sh', text };
