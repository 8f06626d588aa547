/**
 * The solutions and hints of the ZooKeeper drills clear data, change an epoch or start an empty server only after
 * a comparison of the files and a copy of the data. The drills have no `dataLogDir`, so `data` holds all files.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { parse } from 'yaml';
import { textIn } from '#api/drills/drills.ts';
import type { Drill } from './drill-file.ts';
import type { ScriptStep } from './drill-steps.ts';
import { readBuiltInDrill } from './validation/read-drill.ts';
import { variantsOf } from './variation.ts';

const folder = join(import.meta.dirname, 'catalogue');
const drills = readdirSync(folder)
  .filter((name) => name.startsWith('Z'))
  .flatMap((name) => {
    const drill = readBuiltInDrill(parse(readFileSync(join(folder, name), 'utf8')));
    assert(drill !== null, name);
    return [drill, ...variantsOf(drill)];
  });

function scriptViolations(script: readonly ScriptStep[], drill: Drill): string[] {
  const steps = script.filter((step) => 'command' in step);
  const emptied = drill.method.flatMap((step) =>
    'fault' in step && step.fault.kind === 'deleteFiles' && step.fault.files === 'database'
      ? step.target.split(',')
      : [],
  );
  return steps.flatMap(({ command, with: { member, path, text } }, index) => {
    const earlier = steps.slice(0, index);
    const isEpoch = command === 'serverFile.write' && String(path).endsWith('Epoch');
    const changesData = isEpoch || (command === 'serverFile.moveAside' && !String(path).startsWith('conf'));
    const affectsOthers =
      command === 'recovery.runServers' || (command === 'member.start' && emptied.includes(String(member)));
    if (!changesData && !affectsOthers) return [];
    const isCopied = earlier.some(
      (step) =>
        step.command === 'serverFile.copyAside' &&
        step.with['path'] === 'data' &&
        (affectsOthers || step.with['member'] === member),
    );
    const source = earlier.find(
      (step) => step.with['member'] === member && String(text).startsWith(`$${step.as}.`),
    );
    const highest = Math.max(...(drill.variation?.values['epoch'] ?? [Number.POSITIVE_INFINITY]).map(Number));
    const isEpochSafe = String(path).endsWith('currentEpoch')
      ? source?.command === 'recovery.compare' && String(text).endsWith('.lastEpoch')
      : Number(text) > highest || String(source?.with['path']).endsWith('currentEpoch');
    return [
      ...(earlier.some((step) => step.command === 'recovery.compare') ? [] : ['no comparison']),
      ...(isCopied ? [] : ['no copy']),
      ...(isEpoch && !isEpochSafe ? ['unsafe epoch'] : []),
    ];
  });
}

const riskyAdvice =
  /\bmove .{0,40}(aside|out of)|zk_clear|`(mv|rm|truncate|zkCleanup\.sh) |(set|raise) (its )?`\w+Epoch|(>|cp) \S*Epoch|one empty server|--survivor/i;

function isSafeAdvice(text: string): boolean {
  const at = text.search(riskyAdvice);
  const precautions = [
    /compare the (files|zxids)|(check|find|search) [^.]*last (zxid|transaction)/i,
    /zk_copy|cp -a data |copy the data/i,
  ];
  return at === -1 || precautions.every((pattern) => pattern.test(text.slice(0, at)));
}

it.each(drills)('$id compares and copies the data before it changes any', (drill) => {
  const { operators, hints, accepted } = drill;
  for (const script of [operators.reference, ...operators.accepted.map(({ steps }) => steps)])
    expect(scriptViolations(script, drill)).toEqual([]);
  // Hints are revealed in order.
  const texts = [hints, ...accepted.map((text) => [text])].map((parts) =>
    parts.map((part) => textIn(part, 'en')).join(' '),
  );
  expect(texts.filter((text) => !isSafeAdvice(text))).toEqual([]);
  expect(JSON.stringify(drill)).not.toMatch(/muster doctor \w/);
});

it('rejects the usual epoch repair, and advice that relies on roles', () => {
  const drill = drills.find(({ id }) => id === 'Z19');
  assert(drill !== undefined);
  expect(scriptViolations(drill.operators.wrong[0]?.steps ?? [], drill).slice(0, 3)).toEqual([
    'no comparison',
    'no copy',
    'unsafe epoch',
  ]);
  expect(isSafeAdvice('Check that there is a leader, copy the data and move `version-2` aside.')).toBe(false);
});
