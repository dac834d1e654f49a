/** The options that place keys on shards, and validation of options that name nodes. */
import { z } from 'zod';
import { keyOption, nodeOption } from '../common/entry.ts';
import type { Homes } from './operations.ts';
import type { ClusterFacts, OptionProblem } from '../../sim/scenario/index.ts';

/** Part of the options of every protocol whose shards are nodes. */
export const homeOptions = {
  shards: z
    .array(nodeOption())
    .min(1)
    .optional()
    .describe('The nodes that hold keys, such as [n2, n3]. Default: all nodes.'),
  placement: z
    .record(keyOption(), nodeOption())
    .optional()
    .describe('Explicit key placement, such as { x: n2, y: n3 }. Other keys are placed by hash.'),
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

/** The number of attempts per transaction, and the delay between them. */
export const attemptOptions = {
  attempts: z
    .int()
    .min(1)
    .max(1_000_000)
    .optional()
    .describe('The maximum number of attempts per transaction. Default: 20.'),
  backoff_ms: z
    .number()
    .positive()
    .max(3_600_000)
    .optional()
    .describe('The delay before the first retry. Doubles with each attempt. Default: 5.'),
};

/** A slow round trip on the default network, in which each side waits for two syncs. */
export function usualRoundTripMs({ latencyMs, syncMs }: ClusterFacts): number {
  return 3 * latencyMs + 4 * syncMs;
}

/** Validates the node names in `coordinator`, `shards` and `placement`. */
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
      message: `${name} cannot hold keys, because it is not listed in shards`,
    })),
  ];
}
