/**
 * Assertions detect programming errors. They are always enabled, and a failure stops the member. Use `Result`
 * for errors caused by input or the environment.
 */

export class AssertionFailure extends Error {
  readonly details: Readonly<Record<string, unknown>>;

  constructor(message: string, details: Readonly<Record<string, unknown>>) {
    super(Object.keys(details).length === 0 ? message : `${message} ${formatDetails(details)}`);
    this.name = 'AssertionFailure';
    this.details = details;
  }
}

export function assert(
  condition: boolean,
  message: string,
  details: Readonly<Record<string, unknown>> = {},
): asserts condition {
  if (!condition) throw new AssertionFailure(message, details);
}

/** Marks the default branch of an exhaustive switch, so that a missing case is a type error. */
export function unreachable(value: never): never {
  throw new AssertionFailure('unreachable variant', { value });
}

function formatDetails(details: Readonly<Record<string, unknown>>): string {
  return Object.entries(details)
    .map(([name, value]) => `${name}=${typeof value === 'object' ? JSON.stringify(value) : String(value)}`)
    .join(' ');
}
