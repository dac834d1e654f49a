/** Registers the two generals for scenarios: the options, invariants and mutants. */
import { z } from 'zod';
import { agreement, attack, liveness } from './invariants.ts';
import { generalsMutants, mutatedTwoGenerals } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import { milliseconds, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';

const generalsOptions = z
  .strictObject({
    enough: z
      .int()
      .min(1)
      .optional()
      .describe(
        'A general attacks after this many levels of confirmation. Default: only when certain, ' +
          'which is never.',
      ),
    resend_ms: milliseconds
      .default(50)
      .describe('How long a general waits before resending the last message.'),
    dawn_ms: milliseconds.default(1000).describe('How long after its start a general decides.'),
  })
  .describe('Options of the two generals.');

export const twoGeneralsEntry: ProtocolEntry = {
  name: 'two-generals',
  description: 'Two generals who must attack together, and messengers who may be captured.',
  create: (mutants) => erase(mutatedTwoGenerals(mutants)),
  tolerates: TOLERANCES,
  optionsSchema: generalsOptions,
  options(written) {
    const { enough = null, resend_ms: resendMs, dawn_ms: dawnMs } = generalsOptions.parse(written);
    return Object.freeze({ enough, resendMs, dawnMs });
  },
  optionWarnings(written, { latencyMs, syncMs }) {
    const { enough = 0, dawn_ms: dawnMs } = generalsOptions.parse(written);
    const neededMs = (enough + 1) * (latencyMs + syncMs);
    if (enough === 0 || neededMs <= dawnMs) return [];
    const message = `both generals have that level only after ${neededMs} ms; raise dawn_ms`;
    return [{ option: 'enough', message }];
  },
  consistency: 'nothing',
  invariants: [agreement],
  unpromised: [attack, liveness],
  promises: ({ enough }, { nodes }) => ({
    atRisk: enough === undefined || nodes === 1 ? [] : [agreement.id],
    idle: nodes === 1 ? [agreement.id] : [],
    kept: [liveness.id],
  }),
  mutants: generalsMutants.map((mutant) => mutantEntry('two-generals', mutant)),
};
