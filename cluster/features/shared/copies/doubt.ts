/** The reasons why proposals may have been acknowledged. `commit-doubt.ts` finds them. */

/** `restoredLog`: its files have gone back. `missingLog`: its log of that time is cut, damaged or absent. */
export type SignOfLoss = 'unsynced' | 'restoredLog' | 'missingLog';

/** `ids` are the voters that may have lost the proposals. */
export type Doubt =
  | { readonly kind: 'seen' | 'outlasted' | 'doubtedBefore' | 'noMajority' }
  | { readonly kind: SignOfLoss; readonly ids: readonly (number | null)[] };
