/** The format of sizes in the command line and the console. */

const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'] as const;

/** Examples: `512 B`, `1.5 KiB`, `56 MiB`. */
export function sizeText(bytes: number): string {
  let unit = 0;
  let scaled = bytes;
  while (Math.round(scaled) >= 1024 && unit < units.length - 1) {
    scaled /= 1024;
    unit += 1;
  }
  return `${scaled.toFixed(unit > 0 && scaled < 9.95 ? 1 : 0)} ${units[unit]}`;
}
