/** Deeds touch files and processes, and either can be refused: that is an answer, and no end of the supervisor. */
import type { ApiError } from '../../api/errors.ts';
import { fail, type Result } from '../../base/result.ts';

export async function attempt<Value>(
  act: () => Promise<Result<Value, ApiError>>,
): Promise<Result<Value, ApiError>> {
  try {
    return await act();
  } catch (failure) {
    const problem = failure instanceof Error ? failure.message : String(failure);
    return fail({
      code: 'operationFailed',
      what: `The system refused: ${problem}.`,
      meaning: 'What was begun is on record, and is undone with the next `muster fault heal`.',
      todo: 'Check free space and permissions of the data folder, then repeat.',
      facts: { problem },
    });
  }
}
