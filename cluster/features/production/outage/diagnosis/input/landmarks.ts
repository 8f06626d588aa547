/** Finds the parts of a Java log that are recognizable anywhere in a line, whatever precedes them. */

const timeOfDay = String.raw`\d\d:\d\d:\d\d`;
/** The last date and time before a level, as in `2025-03-04 09:15:02,118 [myid:1] - INFO`. */
export const headerPattern = String.raw`\[?\d{4}-\d\d-\d\d[ T]${timeOfDay}[,.]\d{3}(?:(?!${timeOfDay}).){0,160}?[\s[_](?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b`;
/** `at java.net.Socket.connect(Socket.java:609)` */
export const framePattern = String.raw`at [a-z][\w$@/-]{0,60}\.[\w$.<>@/-]{1,200}\([\w$. :-]{1,100}\)`;

const landmark = new RegExp(`${headerPattern}|(?:#011)?${framePattern}`);
const prefixLengthMax = 300;

/** What precedes the header or the stack frame in a line. Null if the line has neither. */
export function textBeforeLandmark(line: string): string | null {
  const index = line.slice(0, 2 * prefixLengthMax).search(landmark);
  return index < 0 || index > prefixLengthMax ? null : line.slice(0, index).trim();
}

export const hasLandmark = (text: string): boolean => textBeforeLandmark(text) !== null;
