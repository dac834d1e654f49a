/** Link faults, which affect a fraction of the messages. */
import { z } from 'zod';
import {
  duration,
  formatDuration,
  latencyShape,
  nodeRefs,
  ppm,
  probability,
} from '../../support/values/index.ts';
import type { MessageFault } from '../fault.ts';
import { endLinkFaults, performLinkFault, linkRuleName } from '../effects/links.ts';
import { linkFaultsEnd, list, ms, percent } from '../format.ts';
import { during, form, lasting, type Rows, type WrittenStep } from './row.ts';

const between = nodeRefs
  .optional()
  .describe('Limits the fault to the links of these nodes. Default: all links.');
const share = (what: string) => probability.describe(`The probability that a message ${what}.`);

/** A probability, written as a bare number or with `between`. */
function shareOnLinks(what: string) {
  return z
    .union([share(what), z.strictObject({ probability: share(what), between })], {
      error: 'expected a probability, or { probability, between }',
    })
    .transform((value) => (typeof value === 'number' ? { probability: value } : value));
}

type Share = z.output<ReturnType<typeof shareOnLinks>>;
const onLinks = (value: Share) => ({
  ppm: ppm(value.probability),
  ...(value.between === undefined ? {} : { between: value.between }),
});

const linkFault = {
  ends: 'the links return to their configured behaviour',
  family: 'messages',
  awaits: (fault: MessageFault) => [{ effect: 'rule', place: linkRuleName(fault) }] as const,
  perform: performLinkFault,
  end: { perform: endLinkFaults, text: () => linkFaultsEnd },
} as const;

export const linkKinds = {
  loss: {
    ...linkFault,
    appliesTo: 'link',
    title: 'a fraction of the messages is lost',
    form: form(
      shareOnLinks('is lost').describe(
        'Loses messages: 0.05, or { probability: 0.05, between: [n1] }.',
      ),
      'links',
      (value) => ({ kind: 'loss', ...onLinks(value) }),
    ),
    write: writeShare,
    text: (fault) => `${percent(fault.ppm)} of the messages${betweenText(fault)} are lost`,
    aimed: {
      loss: (aim) =>
        during(aim, { kind: 'loss', ppm: ((aim.variant % 9) + 1) * 100_000, between: [aim.node] }),
    },
    random: {
      part: 'messages',
      faults: () => [lasting({ kind: 'loss', ppm: 100_000 }, 500_000, 3_000_000)],
    },
  },
  duplicate: {
    ...linkFault,
    appliesTo: 'datagram',
    title: 'a fraction of the messages is duplicated',
    form: form(
      shareOnLinks('arrives twice').describe('Delivers messages twice: 0.05, or with `between`.'),
      'links',
      (value) => ({ kind: 'duplicate', ...onLinks(value) }),
    ),
    write: writeShare,
    text: (fault) => `${percent(fault.ppm)} of the messages${betweenText(fault)} arrive twice`,
    need: 'a duplicated message',
    random: {
      part: 'messages',
      faults: () => [lasting({ kind: 'duplicate', ppm: 100_000 }, 500_000, 3_000_000)],
    },
  },
  delay: {
    ...linkFault,
    appliesTo: 'link',
    title: 'each message is delayed by a random amount',
    form: form(
      z
        .union(
          [
            duration.describe('The median extra latency.'),
            z.strictObject({
              median: duration.describe('The median extra latency.'),
              shape: latencyShape.optional(),
              between,
            }),
          ],
          { error: 'expected a duration, or { median, shape, between }' },
        )
        .describe('Added to the latency: 200ms, or { median: 200ms, shape: heavy-tail }.'),
      'links',
      (value) => {
        if (typeof value === 'number') return { kind: 'delay', medianUs: value, shape: 'uniform' };
        const { median, shape, between } = value;
        const where = between === undefined ? {} : { between };
        return { kind: 'delay', medianUs: median, shape: shape ?? 'uniform', ...where };
      },
    ),
    write: (fault) => {
      const { medianUs, shape } = fault;
      return { delay: { median: formatDuration(medianUs), shape, ...where(fault) } };
    },
    text: (fault) => `messages${betweenText(fault)} take about ${ms(fault.medianUs)} longer`,
    aimed: {
      delay: (aim) => {
        const delay = { kind: 'delay', shape: 'uniform', between: [aim.node] } as const;
        if (aim.variant % 3 > 0) {
          return during(aim, { ...delay, medianUs: ((aim.variant % 200) + 1) * 1000 });
        }
        // Delays a few messages beyond their timeouts, so that later ones overtake them.
        const medianUs = Math.ceil((aim.forUs * 2) / 3000) * 1000;
        return during({ ...aim, forUs: Math.min(aim.forUs, 20_000) }, { ...delay, medianUs });
      },
    },
    random: {
      part: 'messages',
      faults: () => [
        lasting({ kind: 'delay', medianUs: 30_000, shape: 'heavy-tail' }, 500_000, 3_000_000),
      ],
    },
  },
  reorder: {
    ...linkFault,
    appliesTo: 'link',
    title: 'a fraction of the messages is held back and overtaken by later ones',
    form: form(
      z
        .strictObject({
          probability: share('is held back'),
          by: duration.describe('The longest time that a message is held back.'),
          between,
        })
        .describe('Holds messages back, so that later ones overtake them.'),
      'links',
      (value) => ({ kind: 'reorder', byUs: value.by, ...onLinks(value) }),
    ),
    write: (fault) => {
      const probability = fault.ppm / 1_000_000;
      return { reorder: { probability, by: formatDuration(fault.byUs), ...where(fault) } };
    },
    text: (fault) =>
      `${percent(fault.ppm)} of the messages${betweenText(fault)} are held back and overtaken`,
    random: {
      part: 'messages',
      faults: () => [lasting({ kind: 'reorder', ppm: 200_000, byUs: 100_000 }, 500_000, 3_000_000)],
    },
  },
  'replay-old': {
    ...linkFault,
    appliesTo: 'unordered datagram',
    title: 'a fraction of the messages is delivered again much later',
    form: form(
      shareOnLinks('is delivered again much later').describe(
        'Delivers old messages again: 0.01, or with `between`.',
      ),
      'links',
      (value) => ({ kind: 'replay-old', ...onLinks(value) }),
    ),
    write: writeShare,
    text: (fault) =>
      `${percent(fault.ppm)} of the messages${betweenText(fault)} are replayed later`,
    need: 'a duplicated message',
    random: {
      part: 'messages',
      faults: () => [lasting({ kind: 'replay-old', ppm: 20_000 }, 500_000, 3_000_000)],
    },
  },
} satisfies Partial<Rows>;

function writeShare(fault: Extract<MessageFault, { ppm: number }>): WrittenStep {
  return { [fault.kind]: { probability: fault.ppm / 1_000_000, ...where(fault) } };
}

function where({ between }: { readonly between?: readonly string[] }): object {
  return between === undefined ? {} : { between };
}

function betweenText(fault: { readonly between?: readonly string[] }): string {
  return fault.between === undefined ? '' : ` from and to ${list(fault.between)}`;
}
