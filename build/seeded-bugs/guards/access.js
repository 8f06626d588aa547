// Seeded bugs in the checks that grant access.

const commandTests = ['verify/e2e/destructive-commands.test.ts'];

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'lock-holder-resumes-read-only',
    breaks: 'a session that owns an ephemeral znode is not served without a quorum',
    edits: [
      {
        file: 'cluster/engine/replica/requests/handshake.ts',
        original: 'host.store.ephemeralCountOf(session.id) > 0',
        replacement: 'host.store.ephemeralCountOf(session.id) < 0',
      },
    ],
    tests: ['cluster/engine/replica/requests/read-only.test.ts'],
  },
  {
    name: 'backup-reaches-hosts-without-key',
    breaks: 'a backup from the console needs the key of the terminal',
    edits: [
      {
        file: 'cluster/features/production/outage/backups/connection-backups.ts',
        original: 'if (!access.ok) return access;',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/backups/connection-backups.test.ts'],
  },
  {
    name: 'socket-accepts-any-token',
    breaks: 'a console client needs the token',
    edits: [
      {
        file: 'cluster/control/console-server/connection.ts',
        original: ' || !sameToken(message.token, options.token)',
        replacement: '',
      },
    ],
    tests: ['cluster/app/server.test.ts'],
  },
  {
    name: 'http-accepts-any-origin',
    breaks: 'other web sites cannot use the HTTP endpoints',
    edits: [
      {
        file: 'cluster/control/console-server/guard.ts',
        original: 'originAllowed(request, port()) &&',
        replacement: '',
      },
    ],
    tests: ['cluster/control/console-server/preferences/endpoint.test.ts'],
  },
  {
    name: 'upload-without-token',
    breaks: 'an upload needs the token',
    edits: [
      {
        file: 'cluster/control/console-server/diagnosis-endpoint.ts',
        original: '!isAuthorized(request, options)',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/upload-service.test.ts'],
  },
  {
    name: 'hosts-without-key',
    breaks: 'reaching a host needs the terminal’s key',
    edits: [
      {
        file: 'cluster/features/shared/terminal/host-access.ts',
        original: 'sameToken(key, access.key)',
        replacement: 'true',
      },
    ],
    tests: ['cluster/features/production/outage/incident/incident-service.test.ts'],
  },
  {
    name: 'any-source-is-local',
    breaks: 'only the servers of a local ensemble are reached without the terminal’s key',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/incident-service.ts',
        original: 'localEnsembleOf(sources) !== null',
        replacement: 'true',
      },
    ],
    tests: ['cluster/features/production/outage/incident/incident-service.test.ts'],
  },
  {
    name: 'tunnel-without-key',
    breaks: 'a new SSH destination needs the terminal’s key',
    edits: [
      {
        file: 'cluster/features/production/remote/connection-service.ts',
        original: 'authorizeHosts(terminal, key)',
        replacement: 'saved',
      },
    ],
    tests: ['cluster/features/production/remote/connection-service.test.ts'],
  },
  {
    name: 'host-test-without-key',
    breaks: 'a test of hosts needs the terminal’s key',
    edits: [
      {
        file: 'cluster/features/production/remote/connection-service.ts',
        original: 'authorizeHosts(terminal, request.key)',
        replacement: 'ok(null)',
      },
    ],
    tests: ['cluster/features/production/remote/connection-service.test.ts'],
  },
  {
    name: 'host-logs-without-key',
    breaks: 'the logs of hosts need the terminal’s key',
    edits: [
      {
        file: 'cluster/features/production/remote/hosts/host-logs.ts',
        original: 'if (!access.ok) return access;',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/remote/hosts/host-logs.test.ts'],
  },
  {
    name: 'alias-without-protection',
    breaks: 'a server is protected under any name',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/admit-hosts.ts',
        original: '!protection?.asksLater',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/production/outage/incident/admit-hosts.test.ts'],
  },
  {
    name: 'start-without-authentication',
    breaks: 'a server is not started without the authentication that it had',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/steps/supervisors.ts',
        original: 'flags.filter(isSecurityFlag)',
        replacement: '[]',
      },
    ],
    tests: ['cluster/features/production/outage/runner/check-starts.test.ts'],
  },
  {
    name: 'phase-without-name',
    breaks: 'a phase on a protected connection needs its name',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/incident-service.ts',
        original: 'typed !== name.value',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/production/outage/incident/incident-service.test.ts'],
  },
  {
    name: 'foreign-incident-runs',
    breaks: 'an incident from another home reaches no host',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/incident-folder.ts',
        original: 'this.#state.owner === ownerOf(this.folder)',
        replacement: 'true',
      },
    ],
    tests: ['cluster/features/production/outage/incident/incident-service.test.ts'],
  },
  {
    name: 'read-only-lock-ignored',
    breaks: 'a locked page cannot write',
    edits: [
      {
        file: 'cluster/control/console-server/client-session.ts',
        original: 'readOnly = message.readOnly;',
        replacement: '',
      },
    ],
    tests: ['cluster/app/server.test.ts'],
  },
  {
    name: 'prune-counts-as-read',
    breaks: 'a command that deletes data is a write',
    edits: [
      {
        file: 'cluster/api/recovery/archive.ts',
        original:
          "'archive.prune': {\n    description: 'Permanently deletes the named archive entries and returns them.',\n    access: 'write'",
        replacement:
          "'archive.prune': {\n    description: 'Permanently deletes the named archive entries and returns them.',\n    access: 'read'",
      },
    ],
    tests: ['cluster/api/access.test.ts'],
  },
  {
    name: 'download-of-any-file',
    breaks: 'a page reads only the files of its transfers',
    edits: [
      {
        file: 'cluster/features/shared/tree-files/transfer-files.ts',
        original: 'if (!this.#lastAccessMs.delete(file)) return false;',
        replacement: '',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'export-readable-by-all',
    breaks: 'only the owner can read an export',
    edits: [
      {
        file: 'cluster/features/shared/tree-files/worker/write-bundle.ts',
        original: '0o600',
        replacement: '0o644',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'write-protection-ignored',
    breaks: 'a read-only connection refuses writes',
    edits: [
      {
        file: 'cluster/features/production/remote/remote-backend.ts',
        original: 'isWrite && services',
        replacement: 'false && services',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'production-unlocked-by-any-name',
    breaks: 'writes to production need its name',
    edits: [
      {
        file: 'cluster/features/production/remote/remote-ensemble.ts',
        original: 'name !== expectedName',
        replacement: 'false',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'allow-writes-takes-any-name',
    breaks: '--allow-writes repeats the name of the connection',
    edits: [
      {
        file: 'cluster/cli/shared/select-connection.ts',
        original: 'allowWrites !== name',
        replacement: 'false',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'set-acl-with-write-permission',
    breaks: 'setACL needs ADMIN',
    edits: [
      {
        file: 'cluster/engine/store/apply-set.ts',
        original: 'permissions.admin',
        replacement: 'permissions.admin | permissions.write',
      },
    ],
    tests: ['cluster/engine/store/permissions.test.ts'],
  },
  {
    name: 'sasl-response-replayed',
    breaks: 'a SASL response must match its challenge',
    edits: [
      {
        file: 'cluster/engine/store/sasl-digest.ts',
        original: 'if (!matchesChallenge)',
        replacement: 'if (false)',
      },
    ],
    tests: ['cluster/engine/store/sasl-digest.test.ts'],
  },
  {
    name: 'peer-proof-ignored',
    breaks: 'a peer must know the secret',
    edits: [
      {
        file: 'cluster/engine/runtime/peer-handshake.ts',
        original: 'return timingSafeEqual(',
        replacement: 'return true || timingSafeEqual(',
      },
    ],
    tests: ['cluster/engine/runtime/peer-acceptor.test.ts'],
  },
  {
    name: 'server-file-through-link',
    breaks: 'file commands stay in the server directory',
    edits: [
      {
        file: 'cluster/features/practice/server-files/server-file-service.ts',
        original: '?.isSymbolicLink()) return null;',
        replacement: '?.isSocket()) return null;',
      },
    ],
    tests: ['cluster/features/practice/server-files/server-file-service.test.ts'],
  },
  {
    name: 'drill-restores-any-file',
    breaks: 'a drill names a backup, not a path',
    edits: [
      {
        file: 'cluster/drills/validation/command-problems.ts',
        original: "commands['backup.restore'].input.extend(backupByName)",
        replacement: "commands['backup.restore'].input",
      },
    ],
    tests: ['cluster/drills/service/execute-in-drill.test.ts'],
  },
  {
    name: 'desktop-request-from-subframe',
    breaks: 'only the main frame sends desktop requests',
    edits: [{ file: 'electron/main/requests.ts', original: 'fromMainFrame && ', replacement: '' }],
    tests: ['electron/main/requests.test.ts'],
  },
  {
    name: 'window-without-sandbox',
    breaks: 'the window is sandboxed',
    edits: [
      { file: 'electron/main/window-security.ts', original: 'sandbox: true', replacement: 'sandbox: false' },
    ],
    tests: ['electron/main/window-security.test.ts'],
  },
  {
    name: 'password-kept-without-tls',
    breaks: 'a password is bound to its TLS settings',
    edits: [
      {
        file: 'electron/main/passwords.ts',
        original: '[servers, login, tls',
        replacement: '[servers, login, null',
      },
    ],
    tests: ['electron/main/passwords.test.ts'],
  },
  {
    name: 'any-confirmation-accepts-lockout',
    breaks: 'only its own id accepts that clients are locked out',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/access-guard.ts',
        original: '!confirmed.includes(id)',
        replacement: 'confirmed.length === 0',
      },
    ],
    tests: ['cluster/features/production/outage/incident/access-guard.test.ts'],
  },
  {
    name: 'copy-keeps-addresses',
    breaks: 'a local copy needs a login for what was protected',
    edits: [
      {
        file: 'cluster/features/shared/tree-files/worker/load-tree.ts',
        original: 'protectCopy(loaded, source.credential);',
        replacement: '',
      },
    ],
    tests: ['cluster/features/shared/tree-files/worker/copy-acls.test.ts'],
  },
  {
    name: 'snapshot-checks-only-root',
    breaks: 'an admin port gives no protected value away',
    edits: [
      {
        file: 'cluster/engine/replica/admin/transfers.ts',
        original: 'store.aclsOfClients()',
        replacement: '[root.acl]',
      },
    ],
    tests: ['cluster/engine/replica/admin/transfers.test.ts'],
  },
  {
    name: 'run-unapproved-command',
    breaks: 'the command of a drill runs only after the approval of its exact text',
    edits: [
      {
        file: 'cluster/drills/service/approval.ts',
        original: 'command === approvedCommand',
        replacement: 'approvedCommand !== undefined',
      },
    ],
    tests: ['cluster/drills/service/drill-sharing.test.ts'],
  },
  {
    name: 'approve-with-token',
    breaks: 'the token of a console cannot approve a command',
    edits: [
      {
        file: 'cluster/drills/service/approval.ts',
        original: 'authorizeHosts(terminal, approval.key).ok',
        replacement: 'terminal !== undefined',
      },
    ],
    tests: ['cluster/drills/service/drill-sharing.test.ts'],
  },
];
