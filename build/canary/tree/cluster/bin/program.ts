// Import target for the layer check fixtures.
export const name = 'program';
