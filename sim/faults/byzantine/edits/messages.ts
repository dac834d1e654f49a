/** The edits that draw on another whole message. Each export is an entry of `EDITS`. */
import { isEqual } from '../../../engine/index.ts';
import type { Forger } from '../forger.ts';
import type { Part } from '../parts.ts';
import { isPlace, isSeal, isTypeField, leavesOf, valueAt, withValue } from '../structure.ts';
import { inPlaceOf, positionsOf, takenOver } from './borrow.ts';
import { withOtherValue } from './values.ts';

const RESULT = 'response.value';

/**
 * The content of another message in this one's place, such as the value of slot 4 for slot 5. Or
 * else a change of a field other than a position.
 */
export function otherContent(forger: Forger, truth: Part): Part {
  const stays = (name: string, value: unknown): boolean =>
    isTypeField(name) ||
    forger.labels.nodeIn(name, value) === forger.self ||
    isPlace(name, value) ||
    isSeal(value);
  const withContentOf = (other: Part): Part =>
    Object.fromEntries(
      Object.entries(truth).map(([name, value]) => [
        name,
        stays(name, value) || other[name] === undefined ? value : other[name],
      ]),
    );
  const mixed = earlier(forger, truth).map(withContentOf);
  const other = forger.oneOf(mixed.filter((one) => !isEqual(one, truth)));
  if (other !== undefined) return other;
  const leaves = leavesOf(truth);
  const contents = leaves.filter(({ name, value }) => !stays(name, value));
  return withOtherValue(forger, truth, contents.length > 0 ? contents : leaves);
}

export function oldMessage(forger: Forger, truth: Part): Part {
  return forger.oneOf(earlier(forger, truth)) ?? truth;
}

/**
 * Another node's message as the sender's own, best of a type that it has never sent. So a backup
 * orders like a primary. It keeps its position, or takes that of `truth` or the next one.
 */
export function wrongRole(forger: Forger, truth: Part): Part {
  const { seen, self } = forger;
  const { types } = seen;
  const foreign = 'type' in truth ? types.filter((type) => type !== truth['type']) : [];
  const unsent = foreign.filter((type) => seen.ofType({ type }).every((one) => one.by !== self));
  const type = forger.oneOf(unsent.length > 0 ? unsent : foreign);
  const model = forger.oneOf(seen.ofType({ type }).filter(({ by }) => by !== self));
  if (type === undefined || model === undefined) return truth;
  const own = takenOver(forger, model.message, model.by);
  const [name = '', now = 0] = forger.oneOf(positionsOf(truth).filter(([one]) => one in own)) ?? [];
  return inPlaceOf(own, forger.oneOf([{}, truth, { ...truth, [name]: now + 1 }]) as Part);
}

/** One of the receiver's latest messages, as the sender's own. */
export function echo(forger: Forger, truth: Part, to: number): Part {
  const { seen, world } = forger;
  const isReceivers = ({ by }: { readonly by: string }): boolean => by === world.nodeIds[to];
  const latest = seen.types.flatMap((type) => seen.ofType({ type }).findLast(isReceivers) ?? []);
  const model = forger.oneOf(latest);
  return model === undefined ? truth : takenOver(forger, model.message, model.by);
}

/** For a client: another node's result for the same request, or one that was true earlier. */
export function otherResult(forger: Forger, truth: Part): Part {
  const result = valueAt(truth, RESULT);
  if (result === undefined) return truth;
  const answers = forger.seen.ofType(truth).map(({ message }) => message);
  const others = answers.filter((answer) => !isEqual(valueAt(answer, RESULT), result));
  const same = others.findLast((answer) => answer['sequence'] === truth['sequence']);
  return withValue(truth, RESULT, valueAt(same ?? forger.oneOf(others), RESULT) ?? null);
}

/** The different messages of this type, oldest first. Only the sender's own, if it has any. */
function earlier({ seen, self }: Forger, truth: Part): Part[] {
  const others = seen.ofType(truth).filter(({ message }) => !isEqual(message, truth));
  const own = others.filter(({ by }) => by === self);
  return (own.length > 0 ? own : others).map(({ message }) => message);
}
