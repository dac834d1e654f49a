/** What a scenario may say of consistent cuts: options, invariants, mutants. */
import { z } from 'zod';
import { total } from './invariants.ts';
import { cutMutants, mutatedConsistentCut } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import { milliseconds, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';

const cutOptions = z
  .strictObject({
    opening: z.int().min(1).default(100).describe('Coins that every node has at first.'),
    pay_ms: milliseconds.default(50).describe('A node pays another one after so long, or twice.'),
    snapshot_ms: milliseconds.default(200).describe('So often n1 begins a snapshot.'),
    resend_ms: milliseconds.optional().describe('What is not acknowledged is sent again.'),
  })
  .describe('Options of consistent cuts.');

export const consistentCutEntry: ProtocolEntry = {
  name: 'consistent-cut',
  description: 'A snapshot of a bank whose branches go on paying each other (Chandy–Lamport).',
  create: (mutants) => erase(mutatedConsistentCut(mutants)),
  optionsSchema: cutOptions,
  options(written, { latencyMs, syncMs }) {
    const { opening, pay_ms: payMs, snapshot_ms: snapshotMs, ...rest } = cutOptions.parse(written);
    const resendMs = rest.resend_ms ?? Math.max(50, Math.ceil(6 * (latencyMs + syncMs)));
    return Object.freeze({ opening, payMs, snapshotMs, resendMs });
  },
  consistency: 'nothing',
  invariants: [total],
  mutants: cutMutants.map((mutant) => mutantEntry('consistent-cut', mutant)),
};
