/** Generates a fault seed. Reusing a seed reproduces the same targets and effects. */

export function drawSeed(): string {
  const [drawn = 0] = crypto.getRandomValues(new Uint32Array(1));
  return drawn.toString(36);
}
