// Deliberate violation: this folder is not in the layer table.
export const value = true;
