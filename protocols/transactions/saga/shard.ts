/** A shard executes and compensates steps, each once and committed immediately: GS §2, §3. */
import type { NodeId, Plain } from '../../../sim/engine/index.ts';
import { valueText } from '../../common/index.ts';
import { after, type Step } from '../operations.ts';
import type { Do, SagaEffects, Undo } from './messages.ts';
import type { SagaRules } from './rules.ts';
import type { LedgerEntry, ShardState } from './state.ts';

export function onDo(
  rules: SagaRules,
  state: ShardState,
  from: NodeId,
  { id, index, step }: Do,
  effects: SagaEffects,
): void {
  const name = `${id}/${index}`;
  if (!rules.isRepeated(state.ledger.get(name))) perform(rules, state, name, step, effects);
  const entry = state.ledger.get(name);
  if (entry?.state === 'done') {
    effects.send(from, { type: 'Done', id, index, value: entry.found });
  } else effects.send(from, { type: 'Failed', id, index });
}

function perform(
  rules: SagaRules,
  state: ShardState,
  name: string,
  step: Step,
  effects: SagaEffects,
): void {
  const [kind, key] = step;
  const found = state.values.get(key) ?? null;
  const value = after(step, found);
  const isFull = Array.isArray(found) && found.length >= state.options.capacity;
  if (value === undefined || (kind === 'append' && isFull)) {
    effects.note?.(
      'step-failed',
      `refuses to append to ${key}: ${isFull ? 'the list is full' : 'its value is not a list'}`,
    );
    state.ledger.set(name, { state: 'failed', found: null });
  } else {
    if (kind !== 'r') state.values.set(key, value);
    if (kind === 'w' && rules.followsWrites) {
      state.ledger.set(name, { state: 'done', found, overwrites: key });
      state.hasWrites = true;
    } else state.ledger.set(name, { state: 'done', found });
    effects.log({ event: 'commit_applied', context: { step: name } });
  }
  effects.persist();
}

/** A compensation that arrives before its step prevents the step from ever executing. */
export function onUndo(
  rules: SagaRules,
  state: ShardState,
  from: NodeId,
  { id, index, step }: Undo,
  effects: SagaEffects,
): void {
  const name = `${id}/${index}`;
  const entry = state.ledger.get(name);
  if (entry?.state !== 'undone') {
    if (entry?.state === 'done' && rules.compensates) {
      compensate(rules, state, name, step, entry.found, effects);
    }
    state.ledger.set(name, { state: 'undone', found: null });
    effects.persist();
  }
  effects.send(from, { type: 'Undone', id, index });
}

/** Takes a step out of the key's value, or out of the value that the next write has replaced. */
function compensate(
  rules: SagaRules,
  state: ShardState,
  name: string,
  step: Step,
  found: Plain,
  effects: SagaEffects,
): void {
  const [kind, key, value] = step;
  const next = nextWrite(state, name, key);
  if (next !== undefined) {
    const [nextName, entry] = next;
    const earlier = without(rules, step, found, entry.found);
    if (earlier !== undefined) state.ledger.set(nextName, { ...entry, found: earlier });
    return;
  }
  const held = state.values.get(key) ?? null;
  const restored = without(rules, step, found, held);
  if (restored === undefined) return;
  state.values.set(key, restored);
  if (kind === 'w') {
    effects.note?.('undo', `restores ${key}=${valueText(restored)}: the saga has failed`);
  } else if ((held as readonly Plain[]).includes(value)) {
    effects.note?.('undo', `removes ${valueText(value)} from ${key}: the saga has failed`);
  }
}

/** The first write of the key after this step that is not compensated. */
function nextWrite(
  { hasWrites, ledger }: ShardState,
  name: string,
  key: string,
): readonly [name: string, entry: LedgerEntry] | undefined {
  if (hasWrites !== true) return undefined;
  // A table lists its entries in the order in which they were first set.
  const steps = ledger.entries();
  const later = steps.slice(steps.findIndex(([other]) => other === name) + 1);
  return later.find(([, { overwrites }]) => overwrites === key);
}

/** `held` without the effect of a step that had found `found`. Undefined if it shows none. */
function without(
  rules: SagaRules,
  [kind, , value]: Step,
  found: Plain,
  held: Plain,
): Plain | undefined {
  if (kind === 'w' && held === value) return found;
  if (kind === 'r' || !Array.isArray(held)) return undefined;
  const list = held as readonly Plain[];
  if (kind === 'w') {
    return value === null && rules.restoresClearedList ? withAppends(found, list) : undefined;
  }
  const at = list.lastIndexOf(value);
  return Object.freeze(list.filter((_, i) => i !== at));
}

/** `found` after these elements were appended. Undefined if it is not a list and there are some. */
function withAppends(found: Plain, elements: readonly Plain[]): Plain | undefined {
  if (elements.length === 0) return found;
  return Array.isArray(found)
    ? Object.freeze([...(found as readonly Plain[]), ...elements])
    : undefined;
}
