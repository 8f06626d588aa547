// Other features import this file.
export const limit = 1;
