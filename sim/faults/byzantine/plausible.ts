/** Lies that only a search uses. They match earlier messages, so a receiver may accept them. */
import { isEqual, EventKind, type Answer, type Plain } from '../../engine/index.ts';
import type { Alteration } from '../fault.ts';
import type { LieContext } from './context.ts';
import { asOwnMessage } from './wrong-role.ts';
import { isPosition, typeOf, valueAt, withValue } from './structure.ts';

const RESULT = 'response.value';

/** Echoes a node's own recent message back to it. A client gets another node's result. */
export function echo(context: LieContext): Alteration | null {
  const { event, adversary } = context;
  if (event.kind === EventKind.response) return otherResult(context);
  const { memory } = adversary;
  const latest = memory.types.flatMap(
    (type) => memory.ofType(type).findLast(({ from }) => from === event.actor) ?? [],
  );
  const model = context.pick(latest);
  return model === null ? null : { instead: asOwnMessage(context, model), also: true };
}

/** Sends the same message again under another node's name. */
export function impersonate(context: LieContext): Alteration | null {
  const own = context.leaves.find(({ name, value }) => context.isSelf(name, value));
  const receiver = context.world.nodeIds[context.event.actor];
  const other = context.pick(context.others.filter((node) => node !== receiver));
  return own === undefined || other === null ? null : { ...context.naming(own, other), also: true };
}

/** Another node's response to the same request, or else a result that was true earlier. */
function otherResult(context: LieContext): Alteration | null {
  const { payload, adversary } = context;
  const truth = valueAt(payload, RESULT);
  if (truth === undefined) return null;
  const others = adversary.memory
    .ofType(typeOf(payload))
    .map((seen) => seen.payload as Answer)
    .filter((answer) => !isEqual(valueAt(answer, RESULT), truth));
  const { sequence } = payload as Answer;
  const model = others.findLast((answer) => answer.sequence === sequence) ?? context.pick(others);
  return { field: RESULT, value: (valueAt(model, RESULT) ?? null) as Plain };
}

/** Shifts the view or position of all evidence in a message consistently. */
export function misdate(context: LieContext): Alteration | null {
  const places = context.leaves.filter(
    ({ path, name, value }) => path.includes('.') && typeof value === 'number' && isPosition(name),
  );
  const names = [...new Set(places.map(({ name }) => name))];
  const steps = new Map(names.map((name) => [name, context.pick([1, 1, 1, 0, -1]) ?? 0]));
  const forged = places.reduce(
    (said, { path, name, value }) => withValue(said, path, Number(value) + (steps.get(name) ?? 0)),
    context.payload,
  );
  return isEqual(forged, context.payload) ? null : { instead: forged as Plain };
}
