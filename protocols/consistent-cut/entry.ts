/** Registers consistent cuts for scenarios: the options, invariants and mutants. */
import { z } from 'zod';
import { reliableChannels } from './invariants/channels.ts';
import { liveness } from './invariants/liveness.ts';
import { partsComplete, total } from './invariants/snapshots.ts';
import { cutMutants, mutatedConsistentCut } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import { milliseconds, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';
import type { CutMessage } from './messages.ts';

const cutOptions = z
  .strictObject({
    opening: z.int().min(1).default(100).describe("Each node's initial number of coins."),
    pay_ms: milliseconds
      .default(50)
      .describe('A node makes a payment every one to two times this interval.'),
    snapshot_ms: milliseconds.default(200).describe('How often n1 starts a snapshot.'),
    resend_ms: milliseconds
      .optional()
      .describe('How long a node waits before it resends an unacknowledged message.'),
  })
  .describe('Consistent cut options.');

export const consistentCutEntry: ProtocolEntry = {
  name: 'consistent-cut',
  description: 'A snapshot of a bank whose branches keep paying each other (Chandy–Lamport).',
  create: (mutants) => erase(mutatedConsistentCut(mutants)),
  tolerates: TOLERANCES,
  optionsSchema: cutOptions,
  options(written, { latencyMs, syncMs }) {
    const { opening, pay_ms: payMs, snapshot_ms: snapshotMs, ...rest } = cutOptions.parse(written);
    const resendMs = rest.resend_ms ?? Math.max(50, Math.ceil(6 * (latencyMs + syncMs)));
    return Object.freeze({ opening, payMs, snapshotMs, resendMs });
  },
  optionWarnings(written, { latencyMs }) {
    const { resend_ms: resendMs = Infinity } = cutOptions.parse(written);
    if (resendMs >= 2 * latencyMs) return [];
    const message = `a round trip takes ${2 * latencyMs} ms, so all is sent twice; raise it`;
    return [{ option: 'resend_ms', message }];
  },
  allToAll: {
    selects(sent) {
      const message = sent as CutMessage;
      return message.type === 'Parcel' && message.body.kind === 'marker';
    },
    eventsEach: 2,
  },
  consistency: 'nothing',
  invariants: [total, reliableChannels, partsComplete],
  unpromised: [liveness],
  promises: (_written, { nodes }) => ({
    kept: [liveness.id],
    idle: nodes === 1 ? [reliableChannels.id] : [],
  }),
  mutants: cutMutants.map((mutant) => mutantEntry('consistent-cut', mutant)),
};
