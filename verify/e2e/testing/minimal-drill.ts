/** A drill with only the required fields. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const drill = `
id: T01
title: One member crashes
level: 1
mode: automatic
sources: [This test]
briefing: One of three members is about to crash.
roles: { lost: any }
steadyState: [{ probe: health, tolerance: healthy }]
method: [{ fault: { kind: kill }, target: $lost }]
symptoms: Clients are unaffected.
diagnosis: { question: Which member is down?, answer: { members: [$lost], cause: processTerminated } }
hints: [Check the status., One member is down., Start it.]
accepted: [Start it again.]
success: [{ probe: health, tolerance: healthy }]
par: { detect: 20s, locate: 20s, recover: 60s }
operators:
  reference:
    - wait: { probe: process, with: { member: $lost }, tolerance: crashed }
    - { command: member.start, with: { member: $lost } }
  wrong:
    - { name: idle, why: The member does not restart automatically., steps: [], expectedFindings: [notRecovered] }
`;

/** Returns the path of the file. */
export function writeMinimalDrill(folder: string): string {
  const file = join(folder, 'mine.yaml');
  writeFileSync(file, drill);
  return file;
}
