// This feature is in no group.
export const limit = 1;
