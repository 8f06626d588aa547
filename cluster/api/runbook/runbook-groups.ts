/** The parts of the runbook's table of contents. */
import { type PageGroup, type PageName, pagesByGroup } from './runbook.ts';

export const pageGroups = Object.keys(pagesByGroup) as readonly PageGroup[];

export function groupOfPage(name: PageName): PageGroup {
  const group = pageGroups.find((candidate) => pagesByGroup[candidate].some((page) => page === name));
  if (group === undefined) throw new Error(`the runbook page ${name} is in no group`);
  return group;
}
