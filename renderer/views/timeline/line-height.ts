/** Row height shared by the timeline panel and its lazily loaded list. */
export const timelineLineRem = 1.5;
