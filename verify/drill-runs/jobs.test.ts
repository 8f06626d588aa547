import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { tracks } from '#drills/course/tracks.ts';
import type { Drill } from '#drills/drill-file.ts';
import { readDrill } from '#drills/validation/read-drill.ts';
import { createDrillJobs } from './jobs.ts';

function readForZooKeeper(id: string): Drill {
  const read = readDrill(
    readFileSync(new URL(`../../cluster/drills/catalogue/${id}.yaml`, import.meta.url), 'utf8'),
    id,
  );
  if (!read.ok) throw new Error(`${id} is invalid.`);
  return { ...read.value, engines: ['zookeeper'] };
}

it('gives the course player only the drills that follow the lesson on the routine', () => {
  const [, onCall, data] = tracks;
  const drills = tracks.flatMap((track) => track.drills).map(readForZooKeeper);
  expect(createDrillJobs(drills, ['course']).map(({ drill }) => drill.id)).toEqual([
    // Z01 has two guided incidents.
    'Z01',
    ...onCall.drills,
    ...data.drills,
  ]);
});
