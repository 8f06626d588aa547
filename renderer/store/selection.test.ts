import { describe, expect, it } from 'vitest';
import { parseRoute, routeHash } from './route.ts';
import {
  initialSelection,
  pathOf,
  reduceSelection,
  type SelectionState,
  sidePanePaths,
  withSidePane,
} from './selection.ts';

const go = (state: SelectionState, hash: string) =>
  reduceSelection(state, { kind: 'route.changed', route: parseRoute(hash) });

const pathsOf = ({ panes }: SelectionState) => panes.map(({ znode }) => pathOf(znode));

describe('znode panes', () => {
  const two = go(initialSelection, '#/znodes/a?beside=%2Fb');

  it('stay open during navigation until the URL closes them', () => {
    expect(pathsOf(go(two, '#/znodes/c'))).toEqual(['/c', '/b']);
    expect(pathsOf(go(two, '#/log'))).toEqual(['/a', '/b']);
    expect(pathsOf(go(two, routeHash({ screen: 'znodes', path: '/a', beside: [] })))).toEqual(['/a']);
  });

  it('keep their tab during navigation, but not when swapped', () => {
    const chosen = reduceSelection(two, { kind: 'znodeTab.chosen', pane: 1, tab: 'acl' });
    const swapped = go(chosen, '#/znodes/b?beside=%2Fa');
    expect(swapped.panes.map(({ tab }) => tab)).toEqual(['data', 'data']);
    expect(go(chosen, '#/znodes/c').panes.map(({ tab }) => tab)).toEqual(['data', 'acl']);
  });

  it('replace the last pane at the limit of three', () => {
    const full = go(two, routeHash(withSidePane(two, '/c')));
    expect(pathsOf(full)).toEqual(['/a', '/b', '/c']);
    expect(withSidePane(full, '/d').beside).toEqual(['/b', '/d']);
    expect(withSidePane(full, '/b').beside).toEqual(['/b', '/c']);
    expect(sidePanePaths(go(full, '#/znodes/a?beside=/x&beside=/x&beside=no&beside=/y&beside=/z'))).toEqual([
      '/x',
      '/y',
    ]);
  });

  it('activate the most recently used or opened pane', () => {
    expect(two.active).toBe(1);
    expect(go(two, '#/znodes/c').active).toBe(0);
    const entered = reduceSelection(go(two, '#/znodes/c'), { kind: 'pane.entered', pane: 1 });
    expect(go(entered, '#/znodes/c?beside=').active).toBe(0);
  });
});
