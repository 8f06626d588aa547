// Another feature imports this file.
export const limit = 1;
