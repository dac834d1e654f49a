/** The key `extra_faults`. */
import { z } from 'zod';
import { faultNames, targetOf, typicalFaultOf, type ExtraFault } from '../../faults/index.ts';

/** The kinds of a fault model that a protocol can get, and those that no model has. */
export const extraFaultNames: readonly ExtraFault[] = [
  'cut-broadcast',
  'lasting-cut',
  ...faultNames.filter((name) => targetOf(typicalFaultOf(name)).of?.includes('protocol') ?? true),
];

export const extraFaults = z
  .array(z.enum(extraFaultNames).describe('A kind of fault.'))
  .describe(
    'Kinds of faults that a search injects besides its usual ones, or besides those of the ' +
      'fault model. A single run injects none of them.',
  );
