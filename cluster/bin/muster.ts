/** The `muster` command line: starts an ensemble, or acts on the one that is running. */
import { runCli } from './commands/run-cli.ts';

await runCli(process.argv.slice(2));
