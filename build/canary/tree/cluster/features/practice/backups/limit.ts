// Imported by the other feature.
export const limit = 1;
