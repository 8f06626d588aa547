// Checks the course against the built-in drills.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { textIn } from '#api/drills/drills.ts';
import { englishCaptions, englishLessons } from '#drills/course/lessons.en.ts';
import { lessonNames, lessonOf, lessons, lessonsBefore } from '#drills/course/lessons.ts';
import { chineseLessons } from '#drills/course/lessons.zh.ts';
import { taughtCommands } from '#drills/course/taught-commands.ts';
import { tracks } from '#drills/course/tracks.ts';
import type { Drill } from '#drills/drill-file.ts';
import { asCommand } from '#drills/drill-steps.ts';
import { withTypableSteps } from '#drills/platform.ts';
import { isSelfPaced } from '#drills/run/plan.ts';
import { readDrill } from '#drills/validation/read-drill.ts';
import { guidedVersionsOf } from '#drills/variation.ts';

const courseDrills = tracks
  .flatMap((track) => track.drills)
  .map((id): Drill => {
    const read = readDrill(readFileSync(new URL(`../catalogue/${id}.yaml`, import.meta.url), 'utf8'), id);
    if (!read.ok) throw new Error(`${id} is invalid.`);
    return read.value;
  });

/** How a person performs a step of a script: on an embedded engine, and in the shell of a ZooKeeper server. */
const termsByCommand: Readonly<Record<string, readonly [embedded: string | null, zookeeper: string | null]>> =
  {
    'member.start': ['start', 'zkServer.sh start'],
    'member.stop': [null, 'zkServer.sh stop'],
    'member.restart': ['restart', 'restart'],
    'action.run': ['transfer leadership', null],
    'component.repair': ['repair', null],
    'recovery.inspect': ['inspect', null],
    'recovery.plan': ['preview the plan', null],
    'recovery.run': ['force a recovery', null],
    'change.start': ['replace the other members', null],
    'recovery.compare': [null, 'zkTxnLogToolkit.sh'],
    'recovery.planServers': [null, 'muster recover --survivor'],
    'recovery.runServers': [null, 'muster recover --survivor'],
    'serverFile.list': [null, 'ls -l data'],
    'serverFile.copyAside': [null, 'zk_copy'],
    'serverFile.moveAside': [null, '`mv`'],
    'serverFile.write': [null, 'edit a file'],
    'serverFile.set': [null, 'edit a file'],
    'tree.pack': [null, 'muster export'],
    'znode.set': [null, 'zkCli.sh set'],
    'znode.create': [null, '`create`'],
  };
const glossary =
  /quorum|leadership|leader|follower|election|membership|commit|snapshot|transaction|proposal|zxid|epoch|heap|database|synchroniz|stale|learner|observer|incarnation|digest|ballot|acceptor|session|ephemeral|fenc/gi;

/** The commands, files, settings and technical terms of the reference solution and of its description. */
function termsOf({ operators, accepted, engines }: Drill): readonly string[] {
  const steps = operators.reference.map(asCommand).filter((step) => 'command' in step);
  const description = textIn(accepted[0] ?? '', 'en');
  const named = [
    ...steps.flatMap((step) => [step.with['path'], step.with['name'], step.with['component']]),
    ...[...description.matchAll(/`([^`]+)`/g)].map(([, code]) => code),
  ];
  return [
    ...steps.map(
      ({ command }) => termsByCommand[command]?.[Number(engines[0] === 'zookeeper')] ?? `a way to ${command}`,
    ),
    // The path of a znode and the result of an earlier step belong to the incident.
    ...named.flatMap((name) =>
      typeof name === 'string' && !/^[/$]/.test(name) ? name.replace(/^server\..*/, 'server.N') : [],
    ),
    ...(description.match(glossary) ?? []),
  ];
}

function unexplainedTerms(drills: readonly Drill[]): readonly string[] {
  let taught = '';
  return drills.flatMap((drill) => {
    for (const name of lessonsBefore(drill.id)) {
      const { excerpt, commands = [] } = lessons[name];
      const text = { ...englishLessons[name], shortcut: '' };
      taught += JSON.stringify([
        text,
        excerpt,
        commands.map((command) => [englishCaptions[command], taughtCommands[command]]),
      ]).toLowerCase();
    }
    return termsOf(drill).flatMap((term) =>
      taught.includes(term.toLowerCase()) ? [] : `${drill.id}: ${term}`,
    );
  });
}

it('introduces every term and command of a reference solution in an earlier lesson', () => {
  expect(unexplainedTerms(courseDrills)).toEqual([]);
});

it('notices a drill that comes before the lessons that it needs', () => {
  expect(unexplainedTerms(courseDrills.filter(({ id }) => id !== 'Z01'))).toContain('Z12: zkServer.sh start');
});

it.each(lessonNames)('has the same code and choices in both languages in the lesson %s', (name) => {
  const [english, chinese] = [englishLessons[name], chineseLessons[name]].map((text) => ({
    code: JSON.stringify(text)
      .match(/`[^`]+`/g)
      ?.sort(),
    choices: text.choices.length,
  }));
  expect(chinese).toEqual(english);
  expect(englishLessons[name].choices[lessons[name].answer - 1]).toBeDefined();
  expect(courseDrills.map(({ id }) => id)).toContain(lessons[name].drill);
});

it.each(courseDrills)(
  'starts $id from a lesson, and needs no other folder than that of a server',
  (drill) => {
    expect(lessonOf(drill.id)).toBeDefined();
    expect(isSelfPaced({ drill })).toBe(true);
    expect(isSelfPaced({ drill, unassisted: true })).toBe(false);
    expect(JSON.stringify([drill.hints, drill.walkthrough])).not.toContain('../');
    const steps = guidedVersionsOf(drill).flatMap(({ walkthrough }) => walkthrough);
    expect(Object.values(taughtCommands)).toEqual(
      expect.arrayContaining(steps.flatMap(({ run }) => run ?? [])),
    );
  },
);

it.each(courseDrills.filter(({ decision }) => Array.isArray(decision?.answer)))(
  'names no server of $id before it asks for one',
  ({ briefing, handover, alert, symptoms, decision }) => {
    // These texts must not contain a server's id. Follow-ups are exempt, because they appear after a repair.
    const shown = [briefing, handover, alert, symptoms, decision?.question];
    expect(JSON.stringify(shown)).not.toMatch(/\$(?!size)[a-z]/);
  },
);

it.each(courseDrills)('shows no command of a POSIX shell in $id on Windows', (drill) => {
  const { hints, walkthrough, variation } = withTypableSteps(drill, 'win32');
  const shown = [
    hints,
    walkthrough,
    variation?.variants.map((variant) => [variant.hints, variant.walkthrough]),
  ];
  expect(JSON.stringify(shown)).not.toMatch(/\.sh\b|`zk_(?:copy|clear|last)|`(?:cp|mv|ls|cat|grep|echo) /);
  expect(hints.length).toBeGreaterThan(1);
  expect(withTypableSteps(drill, 'darwin')).toBe(drill);
});

it('teaches the forced recovery in its first track, on an embedded engine and under the words of a newcomer', () => {
  const drill = courseDrills
    .slice(0, tracks[0].drills.length)
    .find(({ operators }) => JSON.stringify(operators.reference).includes('"recovery.run"'));
  expect(drill?.engines[0]).toBe('raft');
  expect(JSON.stringify(drill?.keywords)).toMatch(/two disks.*lost disk.*两块磁盘/);
});
