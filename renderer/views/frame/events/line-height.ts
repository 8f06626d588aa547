/** Row height shared by the Events drawer and its lazily loaded list. */
export const eventLineRem = 1.5;
