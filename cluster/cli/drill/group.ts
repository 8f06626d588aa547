/** `drill list|show|validate|schema|run|report|history`, and what an operator says to the drill that is running. */
import type { Command } from 'commander';
import { sweepDrills } from '../instance-context.ts';
import { addHistoryCommands } from './history.ts';
import { addLookCommands } from './look.ts';
import { addOperatorCommands } from './operator.ts';
import { addRunCommand } from './run.ts';
import type { RunLine } from './run-line.ts';

export function addDrillCommands(program: Command, runLine: RunLine): void {
  const drill = program.command('drill').description('practise recovery in scored drills');
  // Whichever comes next after a program was killed tidies up after it.
  drill.hook('preAction', sweepDrills);
  addLookCommands(drill);
  addRunCommand(drill, runLine);
  addOperatorCommands(drill);
  addHistoryCommands(drill);
}
