/** The HTTP status and error message of a rejected admin request. */
export interface Refusal {
  readonly status: number;
  readonly error: string;
}
