/** Draws correct services, and derives others from them by one change to the recovery each. */

import type { SeededRandom } from '#base/seeded-random.ts';

export const libraries = ['kazoo', 'java'] as const;
const parts = ['registration', 'dataWatch', 'childWatch', 'loop'] as const;
const changes = ['omitted', 'otherKind', 'otherPath', 'doubled', 'once'] as const;
const namings = ['fixed', 'pid', 'perProcess', 'perSession'] as const;

export type Part = (typeof parts)[number];
export type Change = (typeof changes)[number];

/** A service that registers, follows a setting and a list, and writes a heartbeat. Each session sets all four up. */
export interface Variant {
  readonly library: (typeof libraries)[number];
  /** The path that each part uses. The registration creates a child of its path. */
  readonly paths: Readonly<Record<Part, string>>;
  readonly naming: (typeof namings)[number];
  readonly pauseMs: { readonly min: number; readonly max: number };
  /** The heartbeat keeps the version of its znode, and reads it again after an error. */
  readonly isVersioned: boolean;
  readonly mutation: { readonly part: Part; readonly change: Change; readonly otherPath: string } | null;
}

/** What a session does for one part, from `first` to `last`. Both count the expiries before that session. */
export interface Step {
  readonly action:
    | 'register'
    | 'registerPersistent'
    | 'registerAgain'
    | 'watchData'
    | 'watchChildren'
    | 'write'
    | 'writeForEver'
    | 'read';
  readonly path: string;
  readonly first: number;
  readonly last: number;
}

const sessionsMax = 1_000;
const actions = {
  registration: { usual: 'register', otherKind: 'registerPersistent' },
  dataWatch: { usual: 'watchData', otherKind: 'watchChildren' },
  childWatch: { usual: 'watchChildren', otherKind: 'watchData' },
  loop: { usual: 'write', otherKind: 'read' },
} as const;

export function drawVariants(random: SeededRandom): readonly Variant[] {
  return libraries.flatMap((library) => [
    ...namings.map((naming) => ({ ...drawCorrect(library, random), naming })),
    ...parts.flatMap((part) =>
      changes.map((change) => {
        const correct = drawCorrect(library, random);
        return {
          ...correct,
          mutation: { part, change, otherPath: drawOtherPath(correct.paths[part], random) },
        };
      }),
    ),
  ]);
}

export const titleOf = ({ library, naming, mutation }: Variant): string =>
  `${library}, ${naming} name, ${mutation === null ? 'correct' : `${mutation.part} ${mutation.change}`}`;

const pick = <Item>(items: readonly [Item, ...Item[]], random: SeededRandom): Item =>
  items[random.below(items.length)] ?? items[0];

function drawCorrect(library: Variant['library'], random: SeededRandom): Variant {
  const root = pick(['', '/shop', '/prod/billing'], random);
  const periodMs = 400 + random.below(800);
  const spreadMs = pick([0, 0, Math.round(periodMs / 2)], random);
  return {
    library,
    paths: {
      registration: root + pick(['/workers', '/services/orders'], random),
      dataWatch: root + pick(['/settings', '/config/limits'], random),
      childWatch: root + pick(['/backends', '/config/routes'], random),
      loop: root + pick(['/heartbeat', '/offsets/orders'], random),
    },
    naming: pick(namings, random),
    pauseMs: { min: periodMs - spreadMs, max: periodMs + spreadMs },
    isVersioned: random.below(2) === 0,
    mutation: null,
  };
}

function drawOtherPath(path: string, random: SeededRandom): string {
  const names = path.split('/');
  const index = 1 + random.below(names.length - 1);
  return pick(
    [names.with(index, 'None').join('/'), names.with(index, `${names[index]}s`).join('/'), `/default${path}`],
    random,
  );
}

export function stepsOf({ paths, mutation }: Variant): readonly Step[] {
  return parts.flatMap((part): readonly Step[] => {
    const usual: Step = { action: actions[part].usual, path: paths[part], first: 0, last: sessionsMax };
    const [start, recovery] = [
      { ...usual, last: 0 },
      { ...usual, first: 1 },
    ];
    if (mutation?.part !== part) return [usual];
    const doubled = {
      registration: [usual, { ...recovery, action: 'registerAgain' }],
      dataWatch: [usual, recovery],
      childWatch: [usual, recovery],
      loop: [{ ...usual, action: 'writeForEver' }],
    } as const;
    return {
      omitted: [start],
      otherKind: [start, { ...recovery, action: actions[part].otherKind }],
      otherPath: [start, { ...recovery, path: mutation.otherPath }],
      doubled: doubled[part],
      once: [{ ...usual, last: 1 }],
    }[mutation.change];
  });
}

/** The arguments of `interop/recovering_service.py` and `interop/RecoveringService.java`, after the connection string. */
export const argumentsOf = (variant: Variant): readonly string[] => [
  variant.naming,
  String(variant.pauseMs.min),
  String(variant.pauseMs.max),
  String(variant.isVersioned),
  ...stepsOf(variant).map(({ action, path, first, last }) => [action, path, first, last].join(':')),
];
