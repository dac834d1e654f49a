/**
 * The invariant for calls that hang, and the time that it needs. A search never shortens its runs.
 */
export const OPERATIONS_END = 'programs/operations-end';
export const LEAST_HANG_US = 10_000_000;
/** The `finally` of a test. It is asynchronous, so a run has to pause before it has a verdict. */
export const FINAL_CHECK = 'finally/passes';
