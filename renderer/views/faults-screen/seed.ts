/** Generates a fault seed. Reusing a seed reproduces the same targets and effects. */

export function randomSeed(): string {
  const [value = 0] = crypto.getRandomValues(new Uint32Array(1));
  return value.toString(36);
}
