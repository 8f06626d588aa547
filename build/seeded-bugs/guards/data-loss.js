// Seeded bugs in the commands that delete or overwrite data.

const commandTests = ['verify/e2e/destructive-commands.test.ts'];
const undoTests = ['cluster/features/shared/znodes/undo/undo.test.ts'];

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'retention-deletes-manual-backups',
    breaks: 'retention deletes only scheduled backups',
    edits: [
      {
        file: 'cluster/features/practice/backups/schedule.ts',
        original: "why === 'scheduled' && ",
        replacement: '',
      },
    ],
    tests: ['cluster/features/practice/backups/schedule.test.ts'],
  },
  {
    name: 'unconfirmed-backup-replaces-good-one',
    breaks: 'only a complete backup of a remote cluster replaces another',
    edits: [
      {
        file: 'cluster/features/production/outage/backups/backup-folders.ts',
        original: ' || taken.incomplete !== undefined',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/backups/worker/take-backup.test.ts'],
  },
  {
    name: 'retention-deletes-later-backup',
    breaks: 'a backup survives the loss of its data in the cluster',
    edits: [
      {
        file: 'cluster/features/production/outage/backups/backup-folders.ts',
        original: ' && !later.includes(it)',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/backups/worker/take-backup.test.ts'],
  },
  {
    name: 'backup-delete-takes-any-file',
    breaks: 'only backups can be deleted',
    edits: [
      {
        file: 'cluster/features/practice/backups/backup-store.ts',
        original: 'if (!this.#names.includes(name)) return false;',
        replacement: '',
      },
    ],
    tests: ['cluster/features/practice/backups/schedule.test.ts'],
  },
  {
    name: 'restore-without-confirmation',
    breaks: 'a destructive restore needs its plan id',
    edits: [
      {
        file: 'cluster/features/practice/backups/restorer.ts',
        original: 'plan.destroys && !isConfirmed',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/practice/backups/restorer.test.ts'],
  },
  {
    name: 'restore-after-failed-backup',
    breaks: 'a destructive restore needs its safety backup',
    edits: [
      {
        file: 'cluster/features/practice/backups/restorer.ts',
        original: 'if (backup?.ok === false) return backup;',
        replacement: '',
      },
    ],
    tests: ['cluster/features/practice/backups/restorer.test.ts'],
  },
  {
    name: 'import-with-outdated-plan',
    breaks: 'an overwrite needs the current plan id',
    edits: [
      {
        file: 'cluster/features/shared/znodes/subtree/transfer.ts',
        original: 'transfer.confirm !== id',
        replacement: 'transfer.confirm === null',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'deleteall-deletes-newer-znodes',
    breaks: 'a recursive delete keeps what was written after its preview',
    edits: [
      {
        file: 'cluster/features/shared/znodes/subtree/delete-subtrees.ts',
        original: 'stat.mzxid > Number(seen)',
        replacement: 'false',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'undo-overwrites-later-change',
    breaks: 'an undo keeps what another client has written since',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/select-znodes.ts',
        original: '!setByOthers[part].has(path)',
        replacement: 'true',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'write-without-required-undo-file',
    breaks: 'a write stops first if its undo file cannot be saved',
    edits: [
      {
        file: 'cluster/features/shared/znodes/subtree/undo-log.ts',
        original: 'problem === null ? null :',
        replacement: 'true ? null :',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-file-readable-by-others',
    breaks: 'only its owner can read an undo file',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/files/undo-folder.ts',
        original: '0o600',
        replacement: '0o644',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-deletes-last-copy',
    breaks: 'an undo keeps a copy whose original is gone',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/select-znodes.ts',
        original: 'restored?.digest !== digest && !hasStayed',
        replacement: 'false',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-overwrites-unasked',
    breaks: 'an undo overwrites a later value only on request',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/select-znodes.ts',
        original: 'isChanged && !overwrites',
        replacement: 'false',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-pushes-out-files',
    breaks: 'an undo deletes no undo file',
    edits: [
      {
        file: 'cluster/features/shared/znodes/subtree/undo-log.ts',
        original: " || subject.operation === 'undo'",
        replacement: '',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-file-deleted-unannounced',
    breaks: 'a preview names the undo files that its write pushes out',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/files/undo-space.ts',
        original: 'surplus.map(describeFile)',
        replacement: '[]',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'single-write-pushes-out-bulk-file',
    breaks: 'the file of a single write never pushes out that of a bulk write',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/single-writes.ts',
        original: 'isSingle: true',
        replacement: 'isSingle: false',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'single-write-saves-outdated-value',
    breaks: 'a single write saves the value that it replaces',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/single-writes.ts',
        original: 'write.send(version)',
        replacement: 'write.send(write.version)',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-accepts-any-cluster',
    breaks: 'an undo warns of another cluster at the same address',
    edits: [
      {
        file: 'cluster/features/shared/znodes/subtree/cluster-identity.ts',
        original: 'knownZnodes.some(isUnchanged)',
        replacement: 'true',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-plan-for-any-cluster',
    breaks: 'the plan of an undo is not valid on another cluster',
    edits: [
      {
        file: 'cluster/features/shared/znodes/subtree/plan-merge.ts',
        original: 'if (undoing) id.update',
        replacement: 'if (false) id.update',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-ignores-ssh-destination',
    breaks: 'the SSH destination is a part of the address of an undo file',
    edits: [
      {
        file: 'cluster/features/production/remote/tree/undo-commands.ts',
        original: '(ssh ? ',
        replacement: '(false ? ',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-file-promised-untested',
    breaks: 'a preview promises only an undo file that can be saved',
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/files/undo-space.ts',
        original: 'if (problem !== null) return unavailable(problem);',
        replacement: '',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'script-writes-without-undo-file',
    breaks: 'a script stops if its undo file cannot be saved',
    edits: [
      {
        file: 'cluster/cli/shared/bulk-write.ts',
        original: "'off' : undefined",
        replacement: "'off' : 'off'",
      },
    ],
    tests: commandTests,
  },
  {
    name: 'deleteall-with-any-plan',
    breaks: 'a plan id is valid for one path',
    edits: [
      {
        file: 'cluster/cli/znodes/delete-subtree.ts',
        original: '[instance.dataFolder, ...paths.toSorted(), shown]',
        replacement: '[instance.dataFolder, shown]',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'prune-deletes-whole-archive',
    breaks: 'only the named entries are pruned',
    edits: [
      {
        file: 'cluster/features/practice/recovery/archive.ts',
        original: 'of selected)',
        replacement: 'of listed.value.entries)',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'recovery-with-outdated-plan',
    breaks: 'a forced recovery needs the current plan id',
    edits: [
      {
        file: 'cluster/features/practice/recovery/worker/force.ts',
        original: 'planned.value.id !== id',
        replacement: 'false',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'recovery-from-stale-survivor',
    breaks: 'the survivor has the newest log',
    edits: [
      {
        file: 'cluster/features/practice/recovery/worker/preconditions.ts',
        original: 'best !== null && best !== survivor',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/practice/recovery/worker/preconditions.test.ts'],
  },
  {
    name: 'rebuild-discards-survivor',
    breaks: 'a rebuild discards a survivor only on request',
    edits: [
      {
        file: 'cluster/features/practice/recovery/worker/preconditions.ts',
        original: 'best === null || discardSurvivor',
        replacement: 'true',
      },
    ],
    tests: ['cluster/features/practice/recovery/worker/preconditions.test.ts'],
  },
  {
    name: 'rebuild-discards-majority',
    breaks: 'a rebuild discards no majority of ZooKeeper servers',
    edits: [
      {
        file: 'cluster/features/practice/recovery/worker/preconditions.ts',
        original: ' && readable.length < majorityOf(servers)',
        replacement: '',
      },
    ],
    tests: ['cluster/features/practice/recovery/worker/preconditions.test.ts'],
  },
  {
    name: 'rebuild-discards-leader',
    breaks: 'a rebuild discards no serving tree',
    edits: [
      {
        file: 'cluster/features/practice/recovery/recovery-service.ts',
        original: 'discardSurvivor && view().leader !== null',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/practice/recovery/recovery-service.test.ts'],
  },
  {
    name: 'unobserved-sessions-ignored',
    breaks: 'a list of lost writes is exact only if Muster has seen every session',
    edits: [
      {
        file: 'cluster/features/practice/account/loss-check.ts',
        original: 'this.#clients.unobserved.untilZxid >',
        replacement: '0 >',
      },
    ],
    tests: ['cluster/features/practice/account/lost-writes.test.ts'],
  },
  {
    name: 'recovery-without-archive',
    breaks: 'a forced recovery archives the directory first',
    edits: [
      {
        file: 'cluster/engine/wal/offline/force-recovery.ts',
        original: 'copyDirectory(disk, options.archive);',
        replacement: '',
      },
    ],
    tests: ['cluster/engine/wal/offline/recovery.test.ts'],
  },
  {
    name: 'move-replaces-server-file',
    breaks: 'moving a server file replaces nothing',
    edits: [
      {
        file: 'cluster/features/practice/server-files/server-file-service.ts',
        original: 'if (existsSync(target))',
        replacement: 'if (false)',
      },
    ],
    tests: ['cluster/features/practice/server-files/server-file-service.test.ts'],
  },
  {
    name: 'reopening-starts-every-server',
    breaks: 'a reopened ensemble starts only the servers whose directories allow it',
    edits: [
      {
        file: 'cluster/features/practice/next-step/reopen.ts',
        original: ' && mayStartOn(directory, { isServing, hasQuorum })',
        replacement: '',
      },
    ],
    tests: ['cluster/features/practice/next-step/reopen.test.ts'],
  },
  {
    name: 'undo-overwrites-foreign-ephemeral',
    breaks: "an undo leaves another session's ephemeral znode alone",
    edits: [
      {
        file: 'cluster/features/shared/znodes/undo/select-znodes.ts',
        original: "stat.ephemeralOwner !== 0 && (isReplaced || saved.change !== 'changed')",
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/shared/znodes/undo/undo.test.ts'],
  },
];
