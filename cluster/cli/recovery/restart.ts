/** `restart`: one member of the local ensemble, or a rolling restart of real servers. */
import type { Command } from 'commander';
import { controlMember, parseTarget } from '../member/members.ts';
import { reportAssistance } from '../shared/drill-assistance.ts';
import { type TargetOptions, withTargetOptions } from '../shared/instance-connection.ts';
import { integerParser } from '../shared/option-values.ts';
import { formatOf, reportFailure, usageFailure } from '../shared/outcome.ts';
import { cliMessage, muster } from '../shared/wording.ts';
import type { HostsOptions } from './recover-hosts.ts';

const help = () => `
All servers are checked as by \`${muster()} doctor\`. If one is not safe to restart, none is stopped and the exit code is 1.
After a change, that check starts an empty trial server on each host for a few seconds.
They are restarted one at a time, the leader last. If a new process has lost an address, a flag or its user, the
restart ends before the next stop. Ctrl-C first starts a stopped server, and the same command continues.

Examples:
  $ ${muster()} restart 2
  $ ${muster()} restart ssh://zk-1 ssh://zk-2 ssh://zk-3 --dry-run`;

const isSource = (word: string) => word.includes('://');

export function addRestartCommand(program: Command): void {
  withTargetOptions(program.command('restart'), { writes: true })
    .description('restart a member, or your own servers one at a time')
    .argument(
      '[member...]',
      'member id or "leader", or every server, such as ssh://HOST',
      (word, earlier: readonly string[] = []) => [
        ...earlier,
        isSource(word) ? word : String(parseTarget(word)),
      ],
    )
    .option('--only <servers>', 'with servers: restart only these ids or names, such as 2,zk-3', (text) =>
      text.split(','),
    )
    .option('--pending', 'with servers: restart only those with pending changes')
    .option('--without <ids>', 'with servers: continue without these absent servers, such as 4,5', (text) =>
      text.split(',').map(integerParser({ min: 0 })),
    )
    .option('--dry-run', 'with servers: check them and show the order')
    .option('--yes', 'with servers: do not ask')
    .option('--confirm <id>', 'with servers: accept an interruption or an untested change')
    .option('--accept-losses', 'with servers: accept what a server has lost in the previous run')
    .option('--no-trial', 'with servers: start no trial server')
    .option('--sudo', 'with ssh:// or local://: work as root')
    .option('--new', 'with servers: also restart those that an unfinished run has restarted')
    .addHelpText('after', help())
    .action(async (words: readonly string[], options: TargetOptions & HostsOptions) => {
      if (words.every(isSource) && (words.length > 0 || options.connection !== undefined)) {
        await reportAssistance(words);
        return (await import('./restart-hosts.ts')).restartHosts(words, options);
      }
      const [member, other] = words;
      const hasServerOption = Object.entries(options).some(([name, value]) =>
        name === 'trial' ? !value : name !== 'json' && name !== 'data',
      );
      if (member !== undefined && other === undefined && !hasServerOption)
        return controlMember({ command: 'member.restart', done: 'restarted' }, parseTarget(member), options);
      const todo = cliMessage`Run \`muster restart 2\`, or \`muster restart ssh://zk-1 ssh://zk-2 ssh://zk-3\`.`;
      const what = hasServerOption
        ? 'These options need servers such as ssh://HOST.'
        : 'Name one member, or every server.';
      return reportFailure(usageFailure(what, todo), formatOf(options));
    });
}
