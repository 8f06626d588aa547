/** The kinds of failure by which progress is shown. They are the layers of `causesByLayer`. */
export const skills = ['process', 'network', 'disk', 'control', 'store'] as const;
export type Skill = (typeof skills)[number];
