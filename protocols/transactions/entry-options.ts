/** The options that say where keys live, and what is wrong with options that name nodes. */
import { z } from 'zod';
import type { Homes } from './operations.ts';
import type { OptionProblem } from '../../sim/scenario/index.ts';

/** Part of the options of every protocol whose shards are nodes. */
export const homeOptions = {
  shards: z
    .array(z.string())
    .min(1)
    .optional()
    .describe('The nodes that hold keys: [n2, n3]. Left out: all.'),
  placement: z
    .record(z.string(), z.string())
    .optional()
    .describe('Where keys live: { x: n2, y: n3 }; the others live where their hash says.'),
};

interface Written {
  readonly shards?: readonly string[] | undefined;
  readonly placement?: Readonly<Record<string, string>> | undefined;
}

export function homesOf({ shards, placement = {} }: Written): Homes {
  return {
    shards: shards === undefined ? null : Object.freeze(shards),
    placement: Object.freeze(placement),
  };
}

/** How often a transaction is tried, and how long it waits before it is tried again. */
export const attemptOptions = {
  attempts: z
    .int()
    .min(1)
    .max(1_000_000)
    .optional()
    .describe('How often a transaction is tried before it is given up. Default 20.'),
  backoff_ms: z
    .number()
    .positive()
    .max(3_600_000)
    .optional()
    .describe('Before the first retry; doubled with each. Default 5.'),
};

/** Of `coordinator`, `shards` and `placement` in a cluster of so many nodes. */
export function nameProblems(
  written: Readonly<Record<string, unknown>>,
  nodes: number,
): readonly OptionProblem[] {
  const { coordinator, shards, placement } = written as Written & { readonly coordinator?: string };
  const isNode = (name: string) => {
    const [, number] = /^n([1-9]\d*)$/.exec(name) ?? [];
    return number !== undefined && Number(number) <= nodes;
  };
  const named: (readonly [option: string, name: string])[] = [
    ...(coordinator === undefined ? [] : [['coordinator', coordinator] as const]),
    ...(shards ?? []).map((name) => ['shards', name] as const),
    ...Object.values(placement ?? {}).map((name) => ['placement', name] as const),
  ];
  const problems = named
    .filter(([, name]) => !isNode(name))
    .map(([option, name]) => ({
      option,
      message: `expected one of n1 to n${nodes}, found "${name}"`,
    }));
  const outside = Object.values(placement ?? {}).filter(
    (name) => isNode(name) && shards !== undefined && !shards.includes(name),
  );
  return [
    ...problems,
    ...outside.map((name) => ({
      option: 'placement',
      message: `${name} holds no keys: it is not one of shards`,
    })),
  ];
}
