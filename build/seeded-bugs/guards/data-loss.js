// Seeded bugs in the commands that delete or overwrite data.

const commandTests = ['cluster/verify/e2e/destructive-commands.test.ts'];
const undoTests = ['cluster/features/znodes/undo/undo.test.ts'];

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'retention-deletes-manual-backups',
    breaks: 'retention deletes only scheduled backups',
    edits: [
      { file: 'cluster/features/backups/schedule.ts', original: "why === 'scheduled' && ", replacement: '' },
    ],
    tests: ['cluster/features/backups/schedule.test.ts'],
  },
  {
    name: 'unconfirmed-backup-replaces-good-one',
    breaks: 'only a complete backup of a remote cluster replaces another',
    edits: [
      {
        file: 'cluster/features/remote-backups/backup-folders.ts',
        original: ' || taken.incomplete !== undefined',
        replacement: '',
      },
    ],
    tests: ['cluster/features/remote-backups/worker/take-backup.test.ts'],
  },
  {
    name: 'retention-deletes-later-backup',
    breaks: 'a backup survives the loss of its data in the cluster',
    edits: [
      {
        file: 'cluster/features/remote-backups/backup-folders.ts',
        original: ' && !later.includes(it)',
        replacement: '',
      },
    ],
    tests: ['cluster/features/remote-backups/worker/take-backup.test.ts'],
  },
  {
    name: 'backup-delete-takes-any-file',
    breaks: 'only backups can be deleted',
    edits: [
      {
        file: 'cluster/features/backups/backup-store.ts',
        original: 'if (!this.#names.includes(name)) return false;',
        replacement: '',
      },
    ],
    tests: ['cluster/features/backups/schedule.test.ts'],
  },
  {
    name: 'restore-without-confirmation',
    breaks: 'a destructive restore needs its plan id',
    edits: [
      {
        file: 'cluster/features/backups/restorer.ts',
        original: 'plan.destroys && !isConfirmed',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/backups/restorer.test.ts'],
  },
  {
    name: 'restore-after-failed-backup',
    breaks: 'a destructive restore needs its safety backup',
    edits: [
      {
        file: 'cluster/features/backups/restorer.ts',
        original: 'if (backup?.ok === false) return backup;',
        replacement: '',
      },
    ],
    tests: ['cluster/features/backups/restorer.test.ts'],
  },
  {
    name: 'import-with-outdated-plan',
    breaks: 'an overwrite needs the current plan id',
    edits: [
      {
        file: 'cluster/features/znodes/subtree/transfer.ts',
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
        file: 'cluster/features/znodes/subtree/delete-subtrees.ts',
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
        file: 'cluster/features/znodes/undo/saved-write.ts',
        original: 'stat.version === version && stat.mzxid <= (zxid ?? stat.mzxid)',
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
        file: 'cluster/features/znodes/subtree/undo-log.ts',
        original: "rule === 'required'",
        replacement: 'false',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'undo-file-readable-by-others',
    breaks: 'only its owner can read an undo file',
    edits: [
      { file: 'cluster/features/znodes/undo/files/undo-writer.ts', original: '0o600', replacement: '0o644' },
    ],
    tests: undoTests,
  },
  {
    name: 'deleteall-with-any-plan',
    breaks: 'a plan id is valid for one path',
    edits: [
      {
        file: 'cluster/cli/znodes/delete-subtree.ts',
        original: '[instance.dataFolder, path, zxid]',
        replacement: '[instance.dataFolder, zxid]',
      },
    ],
    tests: commandTests,
  },
  {
    name: 'prune-deletes-whole-archive',
    breaks: 'only the named entries are pruned',
    edits: [
      {
        file: 'cluster/features/recovery/archive.ts',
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
        file: 'cluster/features/recovery/worker/force.ts',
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
        file: 'cluster/features/recovery/worker/preconditions.ts',
        original: 'best !== null && best !== survivor',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/recovery/worker/preconditions.test.ts'],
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
        file: 'cluster/features/server-files/server-file-service.ts',
        original: 'if (existsSync(target))',
        replacement: 'if (false)',
      },
    ],
    tests: ['cluster/features/server-files/server-file-service.test.ts'],
  },
];
