/** Shell commands for ACLs, authentication and the console session. */
import { fail, ok } from '../../../../cluster/base/result.ts';
import { onPath, type ShellCommand, told, usage } from './shell-command.ts';
import { parseAcl, statLines } from './shell-text.ts';

export const identityCommands: Readonly<Record<string, ShellCommand>> = {
  setAcl: {
    usage: 'setAcl [-s] [-v version] path acl',
    help: 'shell.help.setAcl',
    options: 'sv:',
    run: onPath(async (path, { operands, values, flags }, ask) => {
      const version = Number(values.get('v') ?? -1);
      if (operands[1] === undefined || !Number.isInteger(version)) return usage;
      const acl = parseAcl(operands[1]);
      if (acl === null) return fail({ kind: 'mistake', hint: 'shell.aclNeeded' });
      const changed = await ask('znode.setAcl', { path, acl: [...acl], version });
      return told(path, changed, ({ stat }) => (flags.has('s') ? statLines(stat) : []));
    }),
  },
  addauth: {
    usage: 'addauth digest user:password',
    help: 'shell.help.addauth',
    options: '',
    run: async ({ operands: [scheme, text] }, ask) => {
      const [, user, password] = /^([^:]+):(.*)$/.exec(text ?? '') ?? [];
      if (scheme !== 'digest' || user === undefined || password === undefined) return usage;
      return told('', await ask('identity.add', { identity: { kind: 'digest', user, password } }), () => []);
    },
  },
  whoami: {
    usage: 'whoami',
    help: 'shell.help.whoami',
    options: '',
    run: async (_, ask) =>
      told('', await ask('identity.read', {}), ({ identities }) => [
        'Auth scheme: User',
        ...identities.map(({ scheme, id }) => `${scheme}: ${id}`),
      ]),
  },
  getEphemerals: {
    usage: 'getEphemerals [path]',
    help: 'shell.help.ephemerals',
    options: '',
    run: async ({ operands: [prefix = '/'] }, ask) => {
      const own = await ask('identity.read', {});
      if (!own.ok) return fail({ kind: 'refused', failure: own.error, path: '' });
      if (own.value.session === null) return ok(['[]']);
      const shown = await ask('session.show', { session: own.value.session });
      return told('', shown, ({ ephemerals }) => [
        `[${ephemerals.filter((path) => path.startsWith(prefix)).join(', ')}]`,
      ]);
    },
  },
};
