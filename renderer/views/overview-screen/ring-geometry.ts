/** Layout of the ensemble diagram, in CSS pixels. The ring scales with the container; text does not. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** `low` is two lines beside the disc, and `tag` is one. */
export type LabelPlacement = 'beside' | 'low' | 'below' | 'tag';

export interface RingLayout {
  readonly width: number;
  readonly height: number;
  /** Pixels per rem. */
  readonly rem: number;
  /** Radius of a member's disc. */
  readonly radius: number;
  readonly centre: Point;
  /** Horizontal and vertical radii of the ring. */
  readonly ring: Point;
  readonly labels: LabelPlacement;
  /** The term is centred unless a link or label would overlap it. */
  readonly termPosition: 'centre' | 'corner';
}

export interface MemberPositions {
  readonly layout: RingLayout;
  at(member: number): Point;
}

export interface LayoutOptions {
  readonly width: number;
  readonly height: number;
  readonly rem: number;
  readonly members: number;
}

/** In rem. */
export const labelSize = {
  beside: { width: 8, height: 3.6 },
  low: { width: 7, height: 2.5 },
  below: { width: 5.25, height: 2.5 },
  tag: { width: 4.5, height: 1.5 },
} as const;
/** Half the width and height of the centred term label, in rem. */
export const termBox = { width: 4, height: 2.1 } as const;
/** Minimum container width for labels beside the discs, in rem. */
const minWidthForSideLabels = { tag: 22, low: 34, few: 37, many: 46 } as const;
const fewMembers = 5;
/** Space for the leader's crown above the top disc, in rem. */
const crownHeight = 1.6;
const margin = 0.5;
/** A flatter ring would look like a row. */
const maxAspectRatio = { usual: 2.1, low: 2.9 } as const;
const discRadius = { min: 1.3, max: 2.6 } as const;

export function computeRingLayout({ width, height, rem, members }: LayoutOptions): RingLayout {
  const labels = labelsFor({ width, height, rem, members });
  const radiusRatio = members > fewMembers ? 0.085 : members > 3 ? 0.1 : 0.125;
  const radius = Math.min(
    discRadius.max * rem,
    Math.max(discRadius.min * rem, Math.min(height * radiusRatio, width * 0.075)),
  );
  const side = labels === 'below' ? 1.2 : labelSize[labels].width + 1;
  const bottomMargin = labels === 'below' ? labelSize.below.height + margin : margin;
  const { lowest, widest } = extent(members);
  const usable = Math.max(rem, height - (crownHeight + bottomMargin) * rem - 2 * radius);
  const vertical = usable / (1 + lowest);
  const horizontal = Math.max(rem, (width / 2 - radius - side * rem) / widest);
  const ring = {
    x: Math.min(horizontal, vertical * maxAspectRatio[labels === 'low' && members > 3 ? 'low' : 'usual']),
    y: Math.min(vertical, horizontal * 0.95),
  };
  const top = crownHeight * rem + radius + (usable - ring.y * (1 + lowest)) / 2;
  const centre = { x: width / 2, y: top + ring.y };
  const termPosition = termFitsInCentre({ ring, rem, radius, labels }, members) ? 'centre' : 'corner';
  return { width, height, rem, radius, centre, ring, labels, termPosition };
}

function labelsFor({ width, height, rem, members }: LayoutOptions): LabelPlacement {
  const hasManyMembers = members > fewMembers;
  if (!hasManyMembers && height < 16 * rem && width >= minWidthForSideLabels.low * rem) return 'low';
  if (width >= (hasManyMembers ? minWidthForSideLabels.many : minWidthForSideLabels.few) * rem)
    return 'beside';
  const isLow =
    members > 3 ? height < 18 * rem : height < 12 * rem && width >= minWidthForSideLabels.tag * rem;
  return hasManyMembers || isLow ? 'tag' : 'below';
}

/** Maximum y and x of the members on a unit circle. */
function extent(members: number): { readonly lowest: number; readonly widest: number } {
  if (members < 3) return { lowest: 0, widest: 1 };
  const angles = Array.from({ length: members }, (_, index) => angleOf(index, members));
  return {
    lowest: Math.max(...angles.map(Math.sin)),
    widest: Math.max(...angles.map(Math.cos)),
  };
}

/** Members go clockwise from the top. Two members are placed side by side. */
function angleOf(index: number, members: number): number {
  return (members === 2 ? Math.PI : -Math.PI / 2) + (2 * Math.PI * index) / members;
}

/** Tests whether the term fits in the inner ellipse that no link crosses. Even-sized rings have none. */
function termFitsInCentre(
  { ring, rem, radius, labels }: Pick<RingLayout, 'ring' | 'rem' | 'radius' | 'labels'>,
  members: number,
): boolean {
  const free = members % 2 === 0 || members < 3 ? 0 : Math.cos((Math.PI * (members - 1)) / 2 / members);
  // The top member's label extends toward the centre.
  const labelOverhang = labels === 'below' ? labelSize.below.height * rem : 0;
  if (free === 0 || ring.y - radius - labelOverhang < termBox.height * rem) return false;
  const across = (termBox.width * rem) / (free * ring.x);
  const down = (termBox.height * rem) / (free * ring.y);
  return across ** 2 + down ** 2 < 1;
}

export function ringPosition(layout: RingLayout, index: number, members: number): Point {
  const { centre, ring } = layout;
  if (members === 1) return centre;
  const angle = angleOf(index, members);
  return { x: centre.x + ring.x * Math.cos(angle), y: centre.y + ring.y * Math.sin(angle) };
}

export interface LabelOffset extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
}

/** Position of the label's first baseline, relative to the disc. */
export function labelOffset(layout: RingLayout, position: Point): LabelOffset {
  const { rem, radius } = layout;
  if (layout.labels === 'below') return { x: 0, y: radius + 1.45 * rem, anchor: 'middle' };
  const left = position.x < layout.centre.x - rem;
  const y = (layout.labels === 'low' ? 0.05 : -0.75) * rem;
  return { x: (radius + 0.9 * rem) * (left ? -1 : 1), y, anchor: left ? 'end' : 'start' };
}

/** The clients form a row above their member's label, or a column beside the disc if the label is below it. */
export function clientPosition(layout: RingLayout, member: Point, slot: number): Point {
  const { rem, radius } = layout;
  const outward = member.x < layout.centre.x - rem ? -1 : 1;
  if (layout.labels === 'below')
    return { x: member.x + outward * (radius + 0.9 * rem), y: member.y + (slot - 1.5) * rem };
  return {
    x: member.x + outward * (radius + (1.3 + slot) * rem),
    y: member.y - (layout.labels === 'low' ? 1.3 : 2.2) * rem,
  };
}

/** The centre of a member's Start button. A low ring has no room above the disc, so it is below the member's state. */
export function startButtonPosition(layout: RingLayout, member: Point): Point {
  const { rem, radius } = layout;
  if (layout.labels !== 'low') return { x: member.x, y: member.y - radius - 1.125 * rem };
  const { x } = labelOffset(layout, member);
  return { x: member.x + x + Math.sign(x) * 1.75 * rem, y: member.y + 1.05 * rem };
}

export interface Line {
  readonly from: Point;
  readonly to: Point;
}

/** The segment between two discs, offset sideways by `shift` pixels. */
export function segmentBetween(layout: RingLayout, ends: Line, shift: number): Line {
  const { from, to } = ends;
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  const unit = { x: dx / length, y: dy / length };
  const side = { x: -unit.y * shift, y: unit.x * shift };
  const gap = layout.radius + 0.55 * layout.rem;
  return {
    from: { x: from.x + unit.x * gap + side.x, y: from.y + unit.y * gap + side.y },
    to: { x: to.x - unit.x * gap + side.x, y: to.y - unit.y * gap + side.y },
  };
}

export function lengthOf({ from, to }: Line): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

export function pointAlong({ from, to }: Line, fraction: number): Point {
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

export function degreesOf({ from, to }: Line): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}
