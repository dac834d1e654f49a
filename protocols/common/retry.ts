/** Client retries (retry_config): attempt limit, backoff, error codes and idempotency keys. */
import type { Command, RequestId } from '../../sim/engine/index.ts';

/** How a client retries. It is a type alias, so that it type-checks as plain data. */
export type RetryConfig = {
  /** The maximum number of sends per request, including the first. */
  readonly maxAttempts: number;
  readonly initialDelayMs: number;
  readonly maxDelayMs: number;
  /** The backoff factor between retries; at least 1. */
  readonly multiplier: number;
  /** The random jitter in each direction, as a fraction of the delay (0 to 1). */
  readonly jitterFactor: number;
  readonly retryOn: readonly string[];
  /** An error code that is in neither list also ends the operation. */
  readonly abortOn: readonly string[];
};

/** The retries of a client whose scenario sets none. */
export const defaultRetry: RetryConfig = Object.freeze({
  maxAttempts: 10,
  initialDelayMs: 50,
  maxDelayMs: 10_000,
  multiplier: 2,
  jitterFactor: 0.25,
  retryOn: Object.freeze([
    'LEADER_NOT_FOUND',
    'QUORUM_UNREACHABLE',
    'TIMEOUT',
    'NETWORK_PARTITION_HEALING',
  ]),
  abortOn: Object.freeze(['INVALID_TERM', 'DUPLICATE_REQUEST', 'PERMANENT_FAILURE']),
});

/** Whether an operation goes on after this error, if it has attempts left. */
export function isRetried({ retryOn, abortOn }: RetryConfig, code: string): boolean {
  return retryOn.includes(code) && !abortOn.includes(code);
}

/** How long a response is kept for deduplication: 300 s (dedup_window_seconds). */
export const defaultDedupWindowMs = 300_000;

/**
 * The delay before retry number `retry` (1 is the first), in milliseconds, a multiple of 0.001:
 * initialDelayMs * multiplier^(retry - 1), at most maxDelayMs, spread evenly by ± jitterFactor but
 * never above maxDelayMs. `draw(bound)` gives an integer in [0, bound).
 */
export function retryDelayMs(
  config: RetryConfig,
  retry: number,
  draw: (bound: number) => number,
): number {
  const maxUs = Math.round(config.maxDelayMs * 1000);
  let us = config.initialDelayMs * 1000;
  // Multiply in a loop: products are identical on every machine, but powers are not.
  for (let i = 1; i < retry && us < maxUs; i++) us *= config.multiplier;
  us = Math.min(us, maxUs);
  const least = Math.round(us * (1 - config.jitterFactor));
  const most = Math.min(maxUs, Math.round(us * (1 + config.jitterFactor)));
  return (least + draw(most - least + 1)) / 1000;
}

/** `{request_id}:{operation_type}`, where a request's id is its client and sequence: `c1-7:put`. */
export function idempotencyKey(request: RequestId & { readonly command: Command }): string {
  return `${request.client}-${request.sequence}:${request.command.type}`;
}
