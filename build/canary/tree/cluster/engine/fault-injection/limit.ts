// Code for real clusters must not load this file.
export const limit = 1;
