import { expect, it } from 'vitest';
import { fitBounds, withoutFrameOffset } from './window-state.ts';

const area = { x: 0, y: 30, width: 1600, height: 800 };

it('centres a first window within the work area', () => {
  expect(fitBounds(null, area)).toEqual({ x: 80, y: 30, width: 1440, height: 800 });
});

it('keeps visible bounds and moves those of a disconnected display', () => {
  const bounds = { x: 50, y: 60, width: 900, height: 600 };
  expect(fitBounds(bounds, area)).toEqual(bounds);
  expect(fitBounds({ ...bounds, x: 4000, y: -900 }, area)).toEqual({ ...bounds, x: 700, y: 30 });
});

it("ignores the window manager's frame offset, but not a move", () => {
  expect(withoutFrameOffset({ ...area, x: 1, y: 50 }, area)).toEqual(area);
  expect(withoutFrameOffset({ ...area, x: 200 }, area).x).toBe(200);
});
