/** The `muster` command line: starts an ensemble, or acts on the one that is running. */
import { ignoreClosedOutput, runCli } from './commands/run-cli.ts';

ignoreClosedOutput();
await runCli(process.argv.slice(2));
