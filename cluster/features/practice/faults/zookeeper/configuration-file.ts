/**
 * Changes and reverts a ZooKeeper server's configuration files. The operator may edit a file during the fault, so
 * the undo reverts only the settings that the fault changed and that are still wrong.
 */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { differingProperties, type Properties, parseProperties, withProperty } from '#base/properties.ts';
import { heapOption, withHeapOption } from '#control/drivers/zookeeper/configuration.ts';
import { ServerDirectory, writeServerFile } from '#control/drivers/zookeeper/server-directory.ts';
import type { Member } from '#control/supervisor/member.ts';
import type { StepOf } from '../fault-entry.ts';

export type ConfigurationChange = StepOf<'configurationFile'>;
type Texts = Pick<ConfigurationChange, 'file' | 'before' | 'after'>;

export function pathOf(
  dataFolder: string,
  { member, file }: Pick<ConfigurationChange, 'member' | 'file'>,
): string {
  return join(new ServerDirectory(dataFolder, member).path, file);
}

/** Returns whether the file changed. Throws file system errors. */
export function revertFile(dataFolder: string, change: ConfigurationChange): boolean {
  const path = pathOf(dataFolder, change);
  if (!existsSync(path)) return false;
  const current = readFileSync(path, 'utf8');
  const reverted = revertText(current, change);
  if (reverted !== current) writeServerFile(path, reverted);
  return reverted !== current;
}

/** Whether the file still has the error, or was corrected after the running server read it. */
export function isMisconfigured(
  dataFolder: string,
  { member: { isDown, report }, step }: { readonly member: Member; readonly step: ConfigurationChange },
): boolean {
  const path = pathOf(dataFolder, step);
  try {
    const current = readFileSync(path, 'utf8');
    if (revertText(current, step) !== current) return true;
    if (step.file === 'conf/zoo.cfg')
      return (
        wrongProperties(new ServerDirectory(dataFolder, step.member).readConfiguration(), step).length > 0
      );
    return !isDown && (report === null || report.atMs - report.report.uptimeMs < statSync(path).mtimeMs);
  } catch {
    // An unreadable file does not show that the error is gone. `revertFile` reports the cause.
    return true;
  }
}

export function revertText(current: string, change: Texts): string {
  if (current === change.after) return change.before;
  if (change.file === 'conf/zoo.cfg') {
    const before = parseProperties(change.before);
    return wrongProperties(parseProperties(current), change).reduce(
      (text, name) => withProperty(text, name, before.get(name) ?? null),
      current,
    );
  }
  if (changesHeap(change))
    return heapOption(current) === heapOption(change.after)
      ? withHeapOption(current, heapOption(change.before))
      : current;
  const { added, removed } = changedLines(change);
  const lines = current
    .split('\n')
    .flatMap((line) => (added.includes(line) ? removed.filter((old) => keyOf(old) === keyOf(line)) : [line]));
  const deleted = removed.filter((old) => ![...lines, ...added].some((line) => keyOf(line) === keyOf(old)));
  return appendLines(lines.join('\n'), deleted);
}

/** The properties that a change sets or removes. */
export function changedKeys(change: Texts): readonly string[] {
  if (change.file === 'conf/zoo.cfg')
    return differingProperties(parseProperties(change.before), parseProperties(change.after));
  if (changesHeap(change)) return ['-Xmx'];
  const { added, removed } = changedLines(change);
  return [...new Set([...added, ...removed].map(keyOf))];
}

function changesHeap({ before, after }: Texts): boolean {
  return heapOption(before) !== heapOption(after);
}

/** The properties of `zoo.cfg` that still have the value that the fault gave them. */
function wrongProperties(current: Properties, change: Texts): readonly string[] {
  const after = parseProperties(change.after);
  return changedKeys(change).filter((name) => current.get(name) === after.get(name));
}

export function appendLines(text: string, lines: readonly string[]): string {
  if (lines.length === 0) return text;
  return `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${lines.join('\n')}\n`;
}

/** The name of the property that a line of `java.env` or `myid` sets. */
function keyOf(line: string): string {
  if (/^\s*\d+\s*$/.test(line)) return 'myid';
  return (/ -D([\w.]+)=[^ ]*"$/.exec(line)?.[1] ?? line.split('=')[0] ?? '').trim();
}

function changedLines({ before, after }: Texts): { readonly added: string[]; readonly removed: string[] } {
  const only = (text: string, other: string): string[] => {
    const others = new Set(other.split('\n'));
    return text.split('\n').filter((line) => line !== '' && !others.has(line));
  };
  return { added: only(after, before), removed: only(before, after) };
}
