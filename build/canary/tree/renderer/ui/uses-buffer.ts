// Deliberate violation: renderer code uses a Node global.
export const bytes = Buffer.from('x');
