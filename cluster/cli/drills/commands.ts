/** Registers the `drill` command and its subcommands. */

import type { Command } from 'commander';
import { sweepDrills } from '../shared/instance-context.ts';
import { addCatalogueCommands } from './catalogue.ts';
import { addHistoryCommands } from './history.ts';
import { addOperatorCommands } from './operator.ts';
import { addRunCommand } from './run.ts';
import type { RunLine } from './run-line.ts';
import { addSaveCommand } from './save.ts';
import { addSharingCommands } from './sharing.ts';

export function addDrillCommands(program: Command, runLine: RunLine): void {
  const drill = program.command('drill').description('practise recovery in scored drills');
  // Clean up after drill processes that were killed.
  drill.hook('preAction', sweepDrills);
  addCatalogueCommands(drill);
  addRunCommand(drill, runLine);
  addOperatorCommands(drill);
  addHistoryCommands(drill);
  addSaveCommand(drill);
  addSharingCommands(drill);
}
