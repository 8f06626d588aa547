/** The layout of all help, and the overview that `muster --help` prints. */

import { type Command, Help, type HelpConfiguration } from 'commander';
import { muster } from './shared/wording.ts';
import { keepingCommands, wrap } from './shared/wrap.ts';

export const helpWidthMax = 100;

/** Each description has its own line, because the command is longer in a source checkout. */
const examples = () => `Examples:
  Practise: take the first drill
    $ ${muster()} drill run D01
  Inspect: open your cluster in the console
    $ ${muster()} connect zk-1:2181,zk-2:2181,zk-3:2181
  Recover: repair it, one phase at a time
    $ ${muster()} recover ssh://zk-1 ssh://zk-2 ssh://zk-3
`;

/** `heal` and `repair` are listed under `fault`. */
const groups: Readonly<Record<string, string>> = {
  'Local ensemble: drills and faults':
    'up drill test fault explain requests partition directory workload check',
  'Local ensemble: administration':
    'start stop kill restart pause resume member transfer campaign snapshot server logs settings autopilot certificates rebuild reset archive',
  'Your cluster: inspect (with --connection; without it, the local ensemble)':
    'connect status doctor ls get stat getacl find du diff session watches',
  'Your cluster: change znodes (with --connection; without it, the local ensemble)':
    'create set rm setacl cp mv export import undo',
  'Your cluster: recover': 'diagnose recover rehearse backup collect runbook log wal force-snapshot',
  'Help:': 'help',
};

const exitCodes = `
Exit codes:
  0  success
  1  rejected or failed (missing znode, version mismatch, member in the wrong state)
  2  invalid command line
  3  no instance is running
  4  ensemble unavailable: no connection, no quorum, or a timeout
  5  an instance is already running on this data folder
The check command uses different exit codes; see its help.`;

export const helpLayout = (): HelpConfiguration => ({
  helpWidth: Math.min(process.stdout.columns || helpWidthMax, helpWidthMax),
  minWidthToWrap: 20,
  boxWrap(this: Help, text, width) {
    return keepingCommands(text, (kept) => Help.prototype.boxWrap.call(this, kept, width));
  },
});

/** Commander does not wrap the text that follows the options. Indented lines, such as examples, are left alone. */
export const wrapHelp = (text: string): string =>
  text.replace(/^\S.*(?:\n\S.*)*/gm, (paragraph) =>
    paragraph.split('\n').some((line) => line.length > helpWidthMax)
      ? wrap(paragraph, { width: helpWidthMax })
      : paragraph,
  );

/** Call this after adding the commands, which would otherwise inherit the layout. */
export function addOverview(program: Command): void {
  const headings = new Map(
    Object.entries(groups).flatMap(([heading, names]) =>
      names.split(' ').map((name) => [name, heading] as const),
    ),
  );
  const position = (command: Command) => [...headings.keys()].indexOf(command.name());
  for (const command of program.commands) command.helpGroup(headings.get(command.name()) ?? '');
  program
    .commandsGroup('Help:')
    .helpCommand(true)
    .addHelpText('before', examples())
    .addHelpText('after', exitCodes)
    .configureHelp({
      ...helpLayout(),
      subcommandTerm: (command) => command.name(),
      visibleCommands: (parent) =>
        new Help().visibleCommands(parent).sort((a, b) => position(a) - position(b)),
      groupItems: (_, visible, groupOf) => new Help().groupItems(visible, visible, groupOf),
    });
}
