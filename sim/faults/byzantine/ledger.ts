/**
 * What the lies of a run have done to the correct nodes of a class. A class hides its state, so a
 * lie counts as a change only if its receiver at once sends, writes, sets a timer or shows it.
 */
import { SPOILED_EVIDENCE } from '../../engine/index.ts';
import type { Payload, PendingEvent, Signature, Warning } from '../../engine/index.ts';
import type { WithClassDetails, World } from '../../engine/index.ts';
import { typeOf } from './structure.ts';

export interface ToldLie {
  /** The new signatures of its sender. */
  readonly signatures: readonly Signature[];
  /** If it differs from a true message only in the evidence at `path`. */
  readonly spoiled: { readonly truth: Payload; readonly path: string } | null;
}

export interface DeliveredLie extends Pick<ToldLie, 'signatures'> {
  readonly hasChanged: boolean;
}

export class Ledger {
  /** Like the list, this is replaced and never mutated. */
  private inFlight: ReadonlyMap<Payload, ToldLie> = new Map();
  delivered: readonly DeliveredLie[] = [];
  /** About the first spoiled evidence that a node has taken for the truth. */
  warning: Warning | null = null;

  /** `lie` must be an object of its own, because that identifies it. */
  told(lie: Payload, told: ToldLie): void {
    this.inFlight = new Map(this.inFlight).set(lie, told);
  }

  arrived(world: World, event: PendingEvent): void {
    const { payload, actor } = event;
    const told = this.inFlight.get(payload);
    if (told === undefined) return;
    this.inFlight = new Map([...this.inFlight].filter(([lie]) => lie !== payload));
    const { state = null, status } = world.nodes[actor] ?? {};
    if (state === null || status !== 'up' || world.isByzantine(actor)) return;
    const hasChanged = (world.protocol as WithClassDetails).hasReacted?.(state) === true;
    this.delivered = [...this.delivered, { signatures: told.signatures, hasChanged }];
    if (hasChanged && told.spoiled !== null) {
      this.warning ??= warningOf(world, event, state, told.spoiled);
    }
  }

  fork(): Ledger {
    return Object.assign(new Ledger(), this);
  }
}

function warningOf(
  { protocol, nodeIds }: World,
  { from, actor }: PendingEvent,
  state: object,
  { truth, path }: NonNullable<ToldLie['spoiled']>,
): Warning | null {
  const details = protocol as WithClassDetails;
  if (details.reactsAlike?.(state, truth as object) !== true) return null;
  const steps = details.detailsSince?.(state, Infinity).steps ?? 0;
  const [frame] =
    details
      .detailsSince?.(state, steps - 1)
      .source()
      ?.frames.slice(-1) ?? [];
  const place = frame === undefined ? '' : `, at ${frame.file}:${frame.line}`;
  const message =
    `${nodeIds[actor]} reacts to the ${typeOf(truth)} of ${nodeIds[from]} as to the true one, ` +
    `although its ${path} is spoiled${place}`;
  return { id: SPOILED_EVIDENCE, message, facts: [] };
}
