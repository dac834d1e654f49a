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
import type { Links, MessageFault } from '../fault.ts';
import { endLinkFaults, linkRuleName, performLinkFault } from '../effects/links.ts';
import { linkFaultsEnd, list, ms, percent } from '../format.ts';
import { during, form, lasting, type Rows, type WrittenStep } from './row.ts';

const linkFields = {
  between: nodeRefs
    .optional()
    .describe(
      'Limits the fault to every link of these nodes, in both directions. Default: all links ' +
        'between nodes. The links of a client are spared, unless it is named or `clients` is set.',
    ),
  from: nodeRefs.optional().describe('Limits it to the messages that these nodes or clients send.'),
  to: nodeRefs.optional().describe('Limits it to the messages to these nodes or clients.'),
  clients: z
    .boolean()
    .optional()
    .describe("true: it also hits the links between its nodes and the workload's clients."),
};
const share = (what: string) => probability.describe(`The probability that a message ${what}.`);

/** A probability, written as a bare number or with its links. */
function shareOnLinks(what: string) {
  return z
    .union([share(what), z.strictObject({ probability: share(what), ...linkFields })], {
      error: 'expected a probability, or { probability, between }',
    })
    .transform((value) => (typeof value === 'number' ? { probability: value } : value));
}

type Share = z.output<ReturnType<typeof shareOnLinks>>;
const onLinks = (value: Share) => ({ ppm: ppm(value.probability), ...where(value) });

const linkFault = {
  ends: 'the links return to their configured behaviour',
  family: 'messages',
  awaits: (fault: MessageFault) => [{ effect: 'rule', place: linkRuleName(fault) }] as const,
  perform: performLinkFault,
  end: { perform: endLinkFaults, text: () => linkFaultsEnd, spanOf: linkRuleName },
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
    text: (fault) => `${percent(fault.ppm)} of the messages${linksText(fault)} are lost`,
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
    text: (fault) => `${percent(fault.ppm)} of the messages${linksText(fault)} arrive twice`,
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
              ...linkFields,
            }),
          ],
          { error: 'expected a duration, or { median, shape, between }' },
        )
        .describe('Added to the latency: 200ms, or { median: 200ms, shape: heavy-tail }.'),
      'links',
      (value) => {
        if (typeof value === 'number') return { kind: 'delay', medianUs: value, shape: 'uniform' };
        const { median, shape = 'uniform' } = value;
        return { kind: 'delay', medianUs: median, shape, ...where(value) };
      },
    ),
    write: (fault) => {
      const { medianUs, shape } = fault;
      return { delay: { median: formatDuration(medianUs), shape, ...where(fault) } };
    },
    text: (fault) => `messages${linksText(fault)} take about ${ms(fault.medianUs)} longer`,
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
          ...linkFields,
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
      `${percent(fault.ppm)} of the messages${linksText(fault)} are held back and overtaken`,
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
    text: (fault) => `${percent(fault.ppm)} of the messages${linksText(fault)} are replayed later`,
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

type WrittenLinks = { readonly [Field in 'between' | 'from' | 'to']?: Links[Field] | undefined } & {
  readonly clients?: boolean | undefined;
};

/** The fields that select links, without those that are not set. */
function where({ between, from, to, clients }: WrittenLinks): Links {
  return {
    ...(between && { between }),
    ...(from && { from }),
    ...(to && { to }),
    ...(clients === true && { clients }),
  };
}

function linksText({ between, from, to, clients }: Links): string {
  const ends = { 'from and to': between, from, to };
  const named = Object.entries(ends).map(([words, names]) =>
    names ? ` ${words} ${list(names)}` : '',
  );
  return named.join('') + (clients === true ? ', also those of clients,' : '');
}
