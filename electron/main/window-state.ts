/** The window's size and position across restarts. */

import type { Rectangle } from 'electron';
import { z } from 'zod';
import { JsonFile } from '#control/console-server/preferences/json-file.ts';
import { windowKind } from '#migrations/home.ts';

const windowState = z.object({
  bounds: z
    .object({ x: z.int32(), y: z.int32(), width: z.int32().positive(), height: z.int32().positive() })
    .nullable()
    .default(null),
  isMaximized: z.boolean().default(false),
});
export type WindowState = z.infer<typeof windowState>;

const defaultSize = { width: 1440, height: 900 };

/** Errors are logged: the window must open even if its position cannot be read or saved. */
export function readWindowState(file: string): WindowState {
  try {
    return new JsonFile(file, { ...windowKind, schema: windowState }).read();
  } catch (failure) {
    process.stderr.write(`muster: cannot read the window position: ${String(failure)}\n`);
    return windowState.parse({});
  }
}

export function writeWindowState(file: string, state: WindowState): void {
  try {
    new JsonFile(file, { ...windowKind, schema: windowState }).update(() => state);
  } catch (failure) {
    process.stderr.write(`muster: cannot save the window position: ${String(failure)}\n`);
  }
}

/** Fits saved bounds into a display's work area: the display they were saved on may be disconnected. */
export function fitBounds(saved: Rectangle | null, area: Rectangle): Rectangle {
  const width = Math.min((saved ?? defaultSize).width, area.width);
  const height = Math.min((saved ?? defaultSize).height, area.height);
  const place = (position: number | undefined, start: number, slack: number) =>
    Math.min(start + slack, Math.max(start, position ?? start + Math.round(slack / 2)));
  return {
    x: place(saved?.x, area.x, area.width - width),
    y: place(saved?.y, area.y, area.height - height),
    width,
    height,
  };
}

const frameSizeMax = 40;

/** X11 window managers shift a new window by the size of its frame. Saving that would move it with every start. */
export function withoutFrameOffset(current: Rectangle, initial: Rectangle): Rectangle {
  const isShifted = [current.x - initial.x, current.y - initial.y].every(
    (by) => by >= 0 && by <= frameSizeMax,
  );
  return isShifted && current.width === initial.width && current.height === initial.height
    ? initial
    : current;
}
