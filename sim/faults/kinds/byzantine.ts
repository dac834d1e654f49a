/** Byzantine faults. */
import { z } from 'zod';
import {
  duration,
  formatDuration,
  nodeRefs,
  ppm,
  probability,
} from '../../support/values/index.ts';
import {
  behavioursName,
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
import { atNodes, form, type Rows } from './row.ts';

const behaviour = z.enum(behaviourNames).meta({
  id: 'Behaviour',
  description:
    'What a Byzantine node does: silent, selective-silence (to half of the others), delay (until ' +
    "the receiver's timeout), equivocate (conflicting messages to different nodes), " +
    'double-vote, corrupt (one field by one, or another value of the run), replay, old-value, ' +
    'stale-certificate, forge (a false name, or the unsigned fields of another node), ' +
    'partial-mac, amnesia, twins (two instances, ' +
    'one identity), collude (shared keys and values), lying-view-change, bad-state-transfer, ' +
    'flood (numbers far ahead), invent (messages that only another role may send), own ' +
    '(forged messages that the protocol defines).',
});

/** The keys that may accompany `byzantine` in a timeline entry or a step. */
export const besideFields = {
  behaviours: z
    .array(behaviour)
    .min(1)
    .optional()
    .describe('With `byzantine`: what these nodes do, one behaviour per message. Default: all.'),
  probability: probability
    .optional()
    .describe(
      'With `byzantine`: the probability that a message of these nodes is affected. ' +
        'The default depends on the behaviour, from always (silent) to rarely (amnesia).',
    ),
};

/** The default behaviours. `silent` would mask all the others. */
const everything = behaviourNames.filter((name) => name !== 'silent' && name !== 'collude');

export const byzantineKinds = {
  byzantine: {
    title: 'nodes become Byzantine, with the listed behaviours',
    ends: 'they follow the protocol again',
    family: 'liars',
    appliesTo: 'own message',
    awaits: ({ nodes }) => atNodes('lie', nodes),
    form: form(
      nodeRefs.describe(
        'These nodes become Byzantine: n2, or {byzantine} for f random nodes. ' +
          '`behaviours` lists what they do.',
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
    end: { perform: endByzantine, text: byzantineEndText, spanOf: behavioursName },
    need: 'a Byzantine fault',
  },
  lie: {
    title: 'a Byzantine node alters, withholds or delays one message',
    ends: null,
    family: 'liars',
    appliesTo: 'own message',
    form: form(
      z
        .strictObject({
          message: z
            .string()
            .min(1)
            .describe(
              'A message in flight: n2<-n1 AppendEntries, then optionally fields or #hash.',
            ),
          how: behaviour.optional().describe('The behaviour that reports name. Default: corrupt.'),
          field: z.string().min(1).optional().describe('The path of a field: entries.0.term.'),
          add: z.int().optional().describe('With `field`: the amount to add to it.'),
          value: z.json().optional().describe('With `field`: its new value.'),
          instead: z
            .record(z.string(), z.json())
            .optional()
            .describe('A complete message that replaces the original.'),
          also: z.literal(true).optional().describe('The original message is delivered too.'),
          lacks: z
            .string()
            .min(1)
            .optional()
            .describe(
              'With `instead`: the path of a field that it lacks, although true messages always ' +
                'have it. Unless the class exports `isWellFormed`, a later violation is then ' +
                'only the warning `malformed-lie`.',
            ),
          spoils: z
            .string()
            .min(1)
            .optional()
            .describe(
              'With `instead`: the path of the evidence that it falsifies. A class that reacts ' +
                'as to the true message gets the warning `spoiled-evidence-accepted`.',
            ),
          borrowed: z
            .enum(['fails', 'warns'])
            .optional()
            .describe(
              'With `instead`: it holds a message from another run. With `warns`, a later ' +
                'violation is only the warning `borrowed-lie`.',
            ),
          late: duration.optional().describe('Delays the unchanged message by this time.'),
          silence: z.literal(true).optional().describe('Withholds the message.'),
        })
        .describe('Alters one message in flight. Its sender counts as Byzantine from then on.'),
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
    need: 'a Byzantine fault',
  },
  amnesia: {
    title: 'Byzantine nodes restart immediately with empty disks',
    ends: null,
    family: 'liars',
    appliesTo: 'Byzantine node',
    form: form(
      nodeRefs.describe('These Byzantine nodes restart immediately with empty disks.'),
      'nodes',
      (nodes) => ({ kind: 'amnesia', nodes }),
    ),
    write: (fault) => ({ [fault.kind]: fault.nodes }),
    perform: performAmnesia,
    text: byzantineNodeText,
    need: 'a Byzantine fault',
  },
  twin: {
    title: 'a Byzantine node switches to its twin, a second instance with the same identity',
    ends: null,
    family: 'liars',
    appliesTo: 'Byzantine node',
    form: form(
      nodeRefs.describe('These Byzantine nodes switch to their twin instance.'),
      'nodes',
      (nodes) => ({ kind: 'twin', nodes }),
    ),
    write: (fault) => ({ [fault.kind]: fault.nodes }),
    perform: performTwin,
    text: byzantineNodeText,
    need: 'a Byzantine fault',
  },
} satisfies Partial<Rows>;

/** Omits the results of the lie (`truth`, `told`). */
function writeLie(fault: LieFault): object {
  const { message, how, field, add, value, instead, also, lacks, spoils, byUs, silence } = fault;
  const late = byUs === undefined ? undefined : formatDuration(byUs);
  const marks = { lacks, spoils, borrowed: fault.borrowed };
  const all = { message, how, field, add, value, instead, also, ...marks, late, silence };
  return Object.fromEntries(Object.entries(all).filter(([, item]) => item !== undefined));
}
