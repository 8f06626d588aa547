/** Shell commands for ACLs, authentication and the console session. */

import { aclError, lostAccess, parseAclList } from '#api/tree/acl.ts';
import { fail, ok } from '#base/result.ts';
import { type ShellCommand, toShellResult, usageError, warningLines, withPath } from './shell-command.ts';
import { statLines } from './shell-text.ts';
import { setAllAcls } from './subtree.ts';

export const identityCommands: Readonly<Record<string, ShellCommand>> = {
  setAcl: {
    usage: 'setAcl [-s] [-v version] [-R] path acl',
    help: 'shell.help.setAcl',
    options: 'sv:R',
    run: withPath(async (path, { operands, values, flags }, sendCommand) => {
      const version = Number(values.get('v') ?? -1);
      if (operands[1] === undefined || !Number.isInteger(version)) return usageError;
      const acl = parseAclList(operands[1]);
      if (acl === null) return fail({ kind: 'mistake', hint: 'shell.aclNeeded' });
      if (flags.has('R')) return values.has('v') ? usageError : setAllAcls(sendCommand, { path, acl });
      const failure = aclError(path, acl);
      if (failure !== null) return fail({ kind: 'refused', failure, path });
      const identity = await sendCommand('identity.read', {});
      if (!identity.ok) return toShellResult(path, identity, () => []);
      const response = await sendCommand('znode.setAcl', { path, acl, version });
      return toShellResult(path, response, ({ stat, warnings }) => [
        ...(flags.has('s') ? statLines(stat) : []),
        ...lostAccess(acl, identity.value.identities).map(String),
        ...warningLines(warnings),
      ]);
    }),
  },
  addauth: {
    usage: 'addauth digest user:password',
    help: 'shell.help.addauth',
    options: '',
    run: async ({ operands: [scheme, text] }, sendCommand) => {
      const [, user, password] = /^([^:]+):(.*)$/.exec(text ?? '') ?? [];
      if (scheme !== 'digest' || user === undefined || password === undefined) return usageError;
      return toShellResult(
        '',
        await sendCommand('identity.add', { identity: { kind: 'digest', user, password } }),
        () => [],
      );
    },
  },
  whoami: {
    usage: 'whoami',
    help: 'shell.help.whoami',
    options: '',
    run: async (_, sendCommand) =>
      toShellResult('', await sendCommand('identity.read', {}), ({ identities }) => [
        'Auth scheme: User',
        ...identities.map(({ scheme, id }) => `${scheme}: ${id}`),
      ]),
  },
  getEphemerals: {
    usage: 'getEphemerals [path]',
    help: 'shell.help.ephemerals',
    options: '',
    run: async ({ operands: [prefix = '/'] }, sendCommand) => {
      const identity = await sendCommand('identity.read', {});
      if (!identity.ok) return fail({ kind: 'refused', failure: identity.error, path: '' });
      if (identity.value.session === null) return ok(['[]']);
      const response = await sendCommand('session.show', { session: identity.value.session });
      return toShellResult('', response, ({ ephemerals }) => [
        `[${ephemerals.filter((path) => path.startsWith(prefix)).join(', ')}]`,
      ]);
    },
  },
};
