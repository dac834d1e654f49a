/** Draws and shrinks the `workload` of a generated scenario. */
import type * as fc from 'fast-check';
import type { ScenarioInput } from '../../scenario/index.ts';
import { smaller } from './drafted.ts';

type ClientOperations = NonNullable<ScenarioInput['workload']>;

/** The clients that `scenarios` generates. */
export interface ClientOperationsOptions {
  /** The maximum number of clients. Default 3. */
  readonly clients?: number;
  /** The maximum number of operations over all clients. Default 20. */
  readonly operations?: number;
  /** Default: register, append and counter. */
  readonly kinds?: readonly OperationKind[];
}

export const CLIENT_OPTIONS = ['clients', 'operations', 'kinds'];

export const operationKinds = ['register', 'append', 'counter'] as const;
type OperationKind = (typeof operationKinds)[number];

export interface OperationsDraft {
  /** May be 0 while a scenario shrinks, which means no workload. */
  readonly clients: number;
  readonly limit: number;
  readonly kind: OperationKind;
  /** The share of reads, in tenths. */
  readonly reads: number;
}

export function drawOperations(
  mrng: fc.Random,
  options: ClientOperationsOptions,
  least: number,
): OperationsDraft {
  const { clients = 3, operations = 20, kinds = operationKinds } = options;
  return {
    clients: mrng.nextInt(least, Math.max(least, clients)),
    limit: mrng.nextInt(1, operations),
    kind: kinds[mrng.nextInt(0, kinds.length - 1)] as OperationKind,
    reads: mrng.nextInt(1, 9),
  };
}

/** The same clients with fewer operations. */
export function* shorter(draft: OperationsDraft): Generator<OperationsDraft> {
  for (const limit of smaller(draft.limit, 1)) yield { ...draft, limit };
}

export function workloadOf({ clients, limit, kind, reads }: OperationsDraft): ClientOperations {
  return { clients, operations: { kind, reads: reads / 10 }, limit };
}
