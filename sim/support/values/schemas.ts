/** The basic schemas from which the sections of a scenario are built. */
import { z } from 'zod';
import { latencyShapes, LONGEST_US, type LatencyShape } from '../../engine/index.ts';
import { durationAdvice, durationPattern, parseDuration } from './duration.ts';

const durationText = z
  .string({ error: ({ input }) => durationAdvice(input) })
  .regex(durationPattern, { error: ({ input }) => durationAdvice(input) })
  .transform((text) => parseDuration(text) as number);

/** A duration, possibly negative: how far a clock jumps. */
export const signedDuration = durationText
  .refine((us) => Math.abs(us) <= LONGEST_US, { error: 'expected a duration of at most 2h' })
  .meta({
    id: 'SignedDuration',
    description: 'A duration that may be negative: 500ms, -2s.',
    examples: ['500ms', '-2s'],
  });

/** A duration of zero or more. */
export const pause = durationText
  .refine((us) => us >= 0, { error: 'expected a duration that is not negative' })
  .refine((us) => us <= LONGEST_US, { error: 'expected a duration of at most 2h' })
  .meta({
    id: 'Duration',
    description: 'A duration of virtual time with its unit: us, ms, s, m or h. At most 2h.',
    examples: ['500ms', '1.5s', '2m'],
  });

/** A positive duration. */
export const duration = pause
  .refine((us) => us > 0, { error: 'expected a duration greater than zero' })
  .meta({
    id: 'PositiveDuration',
    description: 'A duration of virtual time, greater than zero: 500ms, 1.5s, 2m.',
    examples: ['500ms', '1.5s', '2m'],
  });

export const probability = z
  .number()
  .min(0)
  .max(1)
  .meta({ id: 'Probability', description: 'A probability from 0 (never) to 1 (always).' });

/** Groups of nodes that are resolved when a fault happens. */
export const placeholders = [
  '{leader}',
  '{followers}',
  '{minority}',
  '{majority}',
  '{any}',
  '{byzantine}',
  '{liars}',
];

/** `{liars}` is the earlier name of `{byzantine}`, and traces still use it. */
export function isByzantineGroup(name: string): boolean {
  return name === '{byzantine}' || name === '{liars}';
}

/** The number in `{nodes:3}`, or null for any other name. */
export function countedNodes(name: string): number | null {
  const digits = /^\{nodes:(\d+)\}$/.exec(name)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** The groups in which a tolerance is stated: a number of nodes, or a region. */
export function isOutageGroup(name: string): boolean {
  return countedNodes(name) !== null || name.startsWith('{region:');
}

/**
 * One node, or a group. YAML reads an unquoted {leader} as a mapping. The loader converts it back
 * to a string, and the JSON schema for editors accepts both (see json-schema.ts).
 */
export const nodeRef = z
  .string({ error: 'expected a node, such as n1 or {leader}' })
  .min(1)
  .meta({
    id: 'NodeRef',
    description:
      'A node (n1, n2, …) or a group, resolved when the fault happens: {leader} is the believed ' +
      'leader of the highest epoch, {followers} all other nodes that are up, {minority} the ' +
      'leader and enough followers to stay below a majority, {majority} the rest, {any} one node ' +
      'chosen at random, {byzantine} the Byzantine nodes, {region:eu} the nodes of a region, ' +
      '{nodes:3} three nodes with the leader among them.',
  });

/** One node or a list. It is always parsed to a list. */
export const nodeRefs = z
  .union([nodeRef, z.array(nodeRef).min(1)], {
    error: 'expected a node or a list of nodes, such as n1 or [n1, n2]',
  })
  .transform((nodes) => (typeof nodes === 'string' ? [nodes] : nodes))
  .meta({ id: 'NodeRefs', description: 'One node or group, or a list of them.' });

/** A value in a command of a client. */
export const commandValue = z
  .union([z.string(), z.number()], { error: 'expected text or a number' })
  .describe('A key or a value: text or a number.');

/** A field of a scripted request. */
export const requestField = z
  .union([z.string(), z.number(), z.array(commandValue)], {
    error: 'expected text or a number',
  })
  .describe('Text or a number. A class also takes a list of those.');

/** A non-empty text. */
export const prose = z.string().min(1);

/** Converts a probability to parts per million, the engine's unit. */
export function ppm(share: number): number {
  return Math.round(share * 1_000_000);
}

export const latencyShape = z
  .enum(latencyShapes as unknown as readonly [LatencyShape, ...LatencyShape[]])
  .meta({
    id: 'LatencyShape',
    description:
      'The distribution of latencies: fixed (always the median), uniform, normal (a sum of ' +
      'four uniform values, so bounded), heavy-tail (one in a hundred takes 6 times the median, ' +
      'one in a thousand 20 times), exponential.',
  });
