/** Answers who asks for the past: of this ensemble, or of the run of a drill that is over. */
import type { CommandInput, CommandOutput } from '../../api/commands.ts';
import type { Sources } from '../../app/feeds.ts';
import { ok } from '../../base/result.ts';
import type { Outcome } from '../../server/ports.ts';

export async function showRecording(
  { run }: CommandInput<'recording.show'>,
  { recorder, drills }: Sources,
): Outcome<CommandOutput<'recording.show'>> {
  return run === null ? ok({ kind: 'recorded', outline: recorder.outline() }) : drills.recordings.show(run);
}

export async function readRecording(
  { run, part: number }: CommandInput<'recording.read'>,
  { recorder, drills }: Sources,
): Outcome<CommandOutput<'recording.read'>> {
  if (run !== null) return drills.recordings.read({ run, part: number });
  const part = await recorder.read(number);
  return ok(part === null ? { kind: 'none', why: 'missing' } : { kind: 'recorded', part });
}
