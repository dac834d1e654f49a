/** Faults drawn from the seed (`random_faults`): what a plan may contain. */
import { z } from 'zod';
import { duration } from '../../support/values/index.ts';

const randomKinds = [
  'partitions',
  'crashes',
  'pauses',
  'clocks',
  'messages',
  'disks',
  'kills',
  'connections',
  'upgrades',
  'byzantine',
  'liars',
] as const;

export const randomFaults = z
  .strictObject({
    kinds: z
      .array(
        z
          .enum(randomKinds)
          .describe('A kind of fault.')
          .transform((kind) => (kind === 'byzantine' ? 'liars' : kind)),
      )
      .describe(
        'The kinds to inject: random partitions; crashes and pauses of a minority; clocks ' +
          'that jump or drift; lost, duplicated, late, reordered or replayed messages; disks ' +
          'that are slow or full, or lose unsynced writes; processes that are killed while their ' +
          'machines stay up; connections that break; upgrades to the next version; Byzantine ' +
          'nodes.',
      ),
    every: duration
      .default(5_000_000)
      .describe('The mean time between two faults of one kind; at least 1s. Default 5s.'),
    until: duration
      .optional()
      .describe(
        'At this time random faults stop and everything is healed, so that the run can show ' +
          'that it recovers. Default: three quarters of the duration.',
      ),
  })
  .refine(({ kinds, until }) => kinds.length > 0 || until !== undefined, {
    path: ['kinds'],
    message: 'name at least one kind, or give until to end the faults of network_assumptions',
  })
  .describe('Random faults, in addition to those of the timeline.');
