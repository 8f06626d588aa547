/** The labels of the places at which the history does not follow from the clients' writes. */
export const markLabels = {
  gap: 'past.mark.gap',
  restore: 'past.mark.restore',
  recovery: 'past.mark.recovery',
} as const;
