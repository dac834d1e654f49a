/** An anomaly as the finding of a run. */
import type { Fact, Finding, ShownOperation, World, WorldView } from '../../../sim/engine/index.ts';
import type { History, Operation } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Anomaly } from './anomaly.ts';
import { clientText } from '../explain.ts';

const MOST_SHOWN = 40;

/** How a monitor shows its history. */
export interface Display<Input, Output> {
  readonly history: History<Input, Output>;
  readonly witness?: string;
  /** The request and its result. */
  readonly textOf: (operation: Operation<Input, Output>) => string;
  /** Default: the client and `textOf`. */
  readonly factOf?: (operation: Operation<Input, Output>) => Fact;
  readonly mostFacts?: number;
  /** Whether to look for further anomalies. */
  readonly withOthers: boolean;
}

/** Without `known`, the first anomaly fails the test, and the others do not matter. */
export function acceptsFailures(world: WorldView): boolean {
  return ((world as Partial<World>).config?.known?.length ?? 0) > 0;
}

export function findingOfAnomaly<Input, Output>(
  anomaly: Anomaly,
  display: Display<Input, Output>,
): Finding {
  const { history, witness, textOf, factOf, mostFacts = Infinity } = display;
  const aliasKey = witness ?? anomaly.alias?.key ?? anomaly.key;
  const findingOf = (one: Anomaly): Finding => ({
    message: one.message,
    key: one.key,
    aliases: [{ key: one.alias?.key ?? aliasKey }],
    anomaly: { mayBe: one.mayBe ?? [] },
    facts: one.positions.slice(-mostFacts).map((position) => {
      const operation = item(history, position);
      const event = operation.completeEvent ?? operation.invokeEvent ?? 0;
      return (
        factOf?.(operation) ?? {
          text: `${clientText(operation.client)}'s ${textOf(operation)}`,
          event,
        }
      );
    }),
    operations: shownOperations(one, display),
    ...(witness !== undefined && { witness }),
  });
  if (!display.withOthers) return findingOf(anomaly);
  return { ...findingOf(anomaly), others: earliestOfEach(anomaly.others?.() ?? []).map(findingOf) };
}

function earliestOfEach(anomalies: readonly Anomaly[]): Anomaly[] {
  const lastOf = ({ positions }: Anomaly): number => positions.at(-1) ?? 0;
  const earliest = new Map<string, Anomaly>();
  for (const one of anomalies.toSorted((a, b) => lastOf(a) - lastOf(b))) {
    const kind = [one.key, ...(one.mayBe ?? [])].join();
    if (!earliest.has(kind)) earliest.set(kind, one);
  }
  return [...earliest.values()];
}

function shownOperations<Input, Output>(
  { positions, conflict: all = positions }: Anomaly,
  { history, textOf }: Display<Input, Output>,
): ShownOperation[] {
  const conflict = all.slice(-MOST_SHOWN);
  const keys = new Set(conflict.flatMap((position) => keysOf(item(history, position))));
  const distanceOf = (position: number): number =>
    Math.min(...conflict.map((other) => Math.abs(other - position)));
  return [...history.keys()]
    .filter((position) => keysOf(item(history, position)).some((key) => keys.has(key)))
    .map((position) => ({ position, distance: distanceOf(position) }))
    .toSorted((a, b) => a.distance - b.distance)
    .slice(0, MOST_SHOWN)
    .toSorted((a, b) => a.position - b.position)
    .map(({ position, distance }) => {
      const operation = item(history, position);
      const { client, outcome, invokedAt, completedAt, invokeEvent, completeEvent } = operation;
      return {
        client,
        text: textOf(operation),
        outcome,
        invokedAt,
        completedAt,
        ...(invokeEvent !== undefined && { invokeEvent }),
        ...(completeEvent !== undefined && { completeEvent }),
        isInConflict: distance === 0 && outcome !== 'fail',
      };
    });
}

/** An object without keys has a single one. */
function keysOf({ input }: Operation): string[] {
  const { key, ops, txn = ops, offsets } = input as Readonly<Record<string, unknown>>;
  const textOf = (one: unknown) => (typeof one === 'string' ? one : JSON.stringify(one ?? null));
  if (Array.isArray(txn)) return txn.map((step: unknown[] | null) => textOf(step?.[1]));
  return typeof offsets === 'object' && offsets !== null ? Object.keys(offsets) : [textOf(key)];
}
