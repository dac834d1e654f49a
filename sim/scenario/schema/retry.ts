/** How clients retry (`retry`). The keys are those of the advisor's `retry_config`. */
import { z } from 'zod';
import { probability } from '../../support/values/index.ts';

/** The error codes that `retry_config` uses. */
const retryOnCodes = [
  'LEADER_NOT_FOUND',
  'QUORUM_UNREACHABLE',
  'TIMEOUT',
  'NETWORK_PARTITION_HEALING',
] as const;
const abortOnCodes = ['INVALID_TERM', 'DUPLICATE_REQUEST', 'PERMANENT_FAILURE'] as const;
const code = z.enum([...retryOnCodes, ...abortOnCodes]).describe('An error code of a response.');

export const retryConfig = z
  .strictObject({
    max_attempts: z.int().min(1).max(1000).default(10).describe('Attempts, the first included.'),
    initial_delay_ms: z
      .int()
      .min(0)
      .max(3_600_000)
      .default(50)
      .describe('The delay before the second attempt, in milliseconds.'),
    max_delay_ms: z
      .int()
      .min(0)
      .max(3_600_000)
      .default(10_000)
      .describe('No delay is longer than this, in milliseconds.'),
    multiplier: z
      .number()
      .min(1)
      .max(100)
      .default(2)
      .describe('The factor by which each delay grows.'),
    jitter_factor: probability
      .default(0.25)
      .describe('A delay is changed at random by up to this share, up or down.'),
    attempt_timeout_ms: z
      .int()
      .min(1)
      .max(3_600_000)
      .optional()
      .describe(
        'How long a client waits for a response before the attempt counts as TIMEOUT, in ' +
          'milliseconds. Default: 1000, or 20 times the largest latency if that is more.',
      ),
    avoid_ms: z
      .int()
      .min(1)
      .optional()
      .describe(
        'A client leaves a node that does not answer, and avoids it for this many milliseconds. ' +
          'Default: it avoids no node, unless `advise` chose the protocol.',
      ),
    idempotency: z
      .strictObject({
        required: z
          .boolean()
          .default(true)
          .describe('Whether a retry carries the key of the first attempt.'),
        key_format: z
          .literal('{request_id}:{operation_type}')
          .default('{request_id}:{operation_type}')
          .describe('How the key is generated. There is only one method.'),
        dedup_window_seconds: z
          .int()
          .min(1)
          .optional()
          .describe(
            'How long replicas remember an answered request, in seconds of log time. Default: ' +
              '300, or five times as long as a client may retry if that is more.',
          ),
      })
      .prefault({})
      .describe('How replicas detect duplicate requests.'),
    retry_on: z
      .array(code)
      .default([...retryOnCodes])
      .describe('Codes after which a client tries again.'),
    abort_on: z
      .array(code)
      .default([...abortOnCodes])
      .describe('Codes after which it gives up.'),
  })
  .describe('How clients retry their operations.');
