/** Types for favourite and recent paths. */

export interface Favourite {
  readonly path: string;
  readonly name: string;
}

export interface Places {
  readonly favourites: readonly Favourite[];
  /** Newest first. */
  readonly recent: readonly string[];
}
