/** Filters the children of `path` to names that contain `text`. */
export interface TreeFilter {
  readonly path: string;
  readonly text: string;
}
