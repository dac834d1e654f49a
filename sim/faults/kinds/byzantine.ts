/** The kinds of byzantine faults. */
import { z } from 'zod';
import { duration, formatDuration, nodeRefs, ppm, probability } from '../../values/index.ts';
import {
  endByzantine,
  performAmnesia,
  performByzantine,
  performTwin,
} from '../effects/byzantine.ts';
import { performLie } from '../byzantine/lie.ts';
import {
  byzantineEndText,
  byzantineText,
  byzantineNodeText,
  lieText,
} from '../byzantine/format.ts';
import { behaviourNames, type Alteration, type BehaviourName, type LieFault } from '../fault.ts';
import { form, type Rows } from './row.ts';

const behaviour = z.enum(behaviourNames).meta({
  id: 'Behaviour',
  description:
    'What a byzantine node does: silent, selective-silence (to half of the others), delay (to ' +
    "the edge of the receiver's timeout), equivocate (another story for half of the others), " +
    'double-vote, corrupt (one field by one, or another value of the run), replay, old-value, ' +
    'stale-certificate, forge (it does not verify), partial-mac, amnesia, twins (two instances, ' +
    'one identity), collude (shared secrets and story), lying-view-change, bad-state-transfer, ' +
    'flood (numbers far ahead), invent (says in its own name what falls to others to say), own ' +
    "(the protocol's own lies).",
});

/** What stands beside `byzantine` in an entry or a step. */
export const besideFields = {
  behaviours: z
    .array(behaviour)
    .min(1)
    .optional()
    .describe('With `byzantine`: what these nodes do, one of it at a time. Left out: everything.'),
  probability: probability
    .optional()
    .describe(
      'With `byzantine`: for each message of theirs, the probability that they do something with ' +
        'it. Left out: each behaviour has its own, from always (silent) to seldom (amnesia).',
    ),
};

/** Everything but what would make all else impossible. */
const everything = behaviourNames.filter((name) => name !== 'silent' && name !== 'collude');

export const byzantineKinds = {
  byzantine: {
    title: 'nodes lie about what they send, in ways that are named',
    ends: 'they send what the protocol says',
    family: 'liars',
    form: form(
      nodeRefs.describe(
        'These nodes lie from now on: n2, or {liars} for f nodes drawn from the seed. ' +
          '`behaviours` beside it says how.',
      ),
      'nodes',
      (nodes, { behaviours = everything, probability: share }) => ({
        kind: 'byzantine',
        nodes,
        // The schema has checked the names.
        behaviours: behaviours as readonly BehaviourName[],
        ...(share === undefined ? {} : { ppm: ppm(share) }),
      }),
    ),
    write: (fault) => {
      const { nodes, behaviours, ppm } = fault;
      const often = ppm === undefined ? {} : { probability: ppm / 1_000_000 };
      return { byzantine: nodes, behaviours, ...often };
    },
    perform: performByzantine,
    text: byzantineText,
    end: { perform: endByzantine, text: byzantineEndText },
    need: 'a lie',
  },
  lie: {
    title: 'a byzantine node says something else in one message, or nothing, or later',
    ends: null,
    family: 'liars',
    form: form(
      z
        .strictObject({
          message: z
            .string()
            .min(1)
            .describe('Which message on its way: n2<-n1 AppendEntries, words, or #hash behind it.'),
          how: behaviour.optional().describe('Under which name; default corrupt.'),
          field: z.string().min(1).optional().describe('The path of a field: entries.0.term.'),
          add: z.int().optional().describe('With `field`: it is so much more.'),
          value: z.json().optional().describe('With `field`: it is this.'),
          instead: z
            .record(z.string(), z.json())
            .optional()
            .describe('Another message altogether, all its fields.'),
          also: z.literal(true).optional().describe('The truth arrives as well.'),
          late: duration.optional().describe('It says the truth, so much later.'),
          silence: z.literal(true).optional().describe('It is not sent at all.'),
        })
        .describe('One lie about one message that a node has sent; the node is byzantine then.'),
      'nodes',
      ({ message, how = 'corrupt', late, ...rest }) => ({
        kind: 'lie',
        how,
        message,
        ...(rest as Alteration),
        ...(late === undefined ? {} : { byUs: late }),
      }),
    ),
    write: (fault) => ({ lie: writeLie(fault) }),
    perform: performLie,
    text: (fault) => lieText(fault, fault),
    need: 'a lie',
  },
  amnesia: {
    title: 'byzantine nodes start anew at once, their disks empty',
    ends: null,
    family: 'liars',
    form: form(
      nodeRefs.describe('These byzantine nodes start anew at once, with empty disks.'),
      'nodes',
      (nodes) => ({ kind: 'amnesia', nodes }),
    ),
    write: (fault) => ({ [fault.kind]: fault.nodes }),
    perform: performAmnesia,
    text: byzantineNodeText,
    need: 'a lie',
  },
  twin: {
    title: 'the other of two instances that share one identity takes over at a byzantine node',
    ends: null,
    family: 'liars',
    form: form(
      nodeRefs.describe('At these byzantine nodes the other of two instances takes over.'),
      'nodes',
      (nodes) => ({ kind: 'twin', nodes }),
    ),
    write: (fault) => ({ [fault.kind]: fault.nodes }),
    perform: performTwin,
    text: byzantineNodeText,
    need: 'a lie',
  },
} satisfies Partial<Rows>;

/** What it did (`truth`, `told`) is no part of it. */
function writeLie(fault: LieFault): object {
  const { message, how, field, add, value, instead, also, byUs, silence } = fault;
  const late = byUs === undefined ? undefined : formatDuration(byUs);
  const all = { message, how, field, add, value, instead, also, late, silence };
  return Object.fromEntries(Object.entries(all).filter(([, item]) => item !== undefined));
}
