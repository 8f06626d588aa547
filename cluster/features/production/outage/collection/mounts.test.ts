import { execFileSync } from 'node:child_process';
import { mkdirSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import mounts from './mounts.sh?raw';
import timeLimits from './time-limits.sh?raw';

interface Host {
  readonly fstab?: string;
  readonly unit?: string;
  readonly mounted?: readonly string[];
  readonly folders?: readonly string[];
}

/** `@` stands for the host's root. There, `link` leads to `srv/zk`. */
function unmounted({ fstab = '', unit = '', mounted = [], folders = ['@/srv/zk'] }: Host): string {
  const root = realpathSync(writeEvidence({}));
  const atRoot = (text: string) => text.replaceAll('@', root);
  for (const folder of ['srv/zk', 'srv/my zk', 'logs', 'disk/zk'])
    mkdirSync(join(root, folder), { recursive: true });
  symlinkSync('srv/zk', join(root, 'link'));
  const table = ['/', ...mounted]
    .map((point) => `1 1 0:1 / ${atRoot(point)} rw - ext4 /dev/sda rw\n`)
    .join('');
  const system = writeEvidence({
    fstab: atRoot(fstab),
    'systemd/system/data.mount': atRoot(unit),
    mountinfo: table,
  });
  const script = `newline='\n'
${timeLimits}
${mounts}
system_folder=${system} mount_table=${system}/mountinfo
unmounted_volumes "$@"`;
  return execFileSync('sh', ['-c', script, 'sh', ...folders.map(atRoot)], { encoding: 'utf8' })
    .replaceAll(root, '@')
    .trim();
}

const entry = (point: string, source = '/dev/sdb1') => `${source}  ${point}\text4 defaults,nofail 0 2\n`;

it.each<[string, Host, string]>([
  ['the data folder', { fstab: entry('@/srv/zk') }, '@/srv/zk'],
  ['a folder above it', { fstab: entry('@/srv/') }, '@/srv'],
  ['`version-2` alone', { fstab: entry('@/srv/zk/version-2') }, '@/srv/zk/version-2'],
  ['only the folder of the logs', { fstab: entry('@/logs'), folders: ['@/srv/zk', '@/logs'] }, '@/logs'],
  ['the target of a link', { fstab: entry('@/srv'), folders: ['@/link'] }, '@/srv'],
  ['a mount point that is a link', { fstab: entry('@/link') }, '@/srv/zk'],
  ['a name with a space', { fstab: entry('@/srv/my\\040zk'), folders: ['@/srv/my zk'] }, '@/srv/my zk'],
  ['a mount unit', { unit: '[Mount]\nWhat=/dev/sdb1\nWhere = @/srv/zk\n' }, '@/srv/zk'],
  [
    'the source of a bind mount',
    { fstab: entry('@/disk') + entry('@/srv/zk', '@/disk/zk'), mounted: ['@/srv/zk'] },
    '@/disk',
  ],
  ['nothing if the volume is mounted', { fstab: entry('@/link') + entry('/'), mounted: ['@/srv/zk'] }, ''],
  ['nothing below a further mount', { fstab: entry('@/srv'), mounted: ['@/srv/zk'] }, ''],
  [
    'nothing for a comment, swap or a sibling',
    { fstab: `# ${entry('@/srv')}${entry('none')}${entry('@/srv/z')}` },
    '',
  ],
])('finds as not mounted: %s', { tags: ['posix'] }, (_, host, expected) => {
  expect(unmounted(host)).toBe(expected);
});
