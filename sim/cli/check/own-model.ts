/** Loads the user's model that `--model` names by a path. */
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Model } from '../../../invariants/history/index.ts';
import { toJson } from '../../history/index.ts';
import { UsageError } from '../terminal/index.ts';

export function isModulePath(name: string): boolean {
  return /\.[cm]?[jt]s$/.test(name);
}

export async function loadModel(path: string): Promise<Model> {
  const refusal = (problem: string): UsageError => new UsageError(`--model ${path}: ${problem}`);
  if (!existsSync(path)) throw refusal('there is no such file');
  const { loadModule } = await import('../../load/registry/index.ts');
  const module = await loadModule(path, resolve(path));
  if (typeof module === 'string') throw new UsageError(module);
  const own = (module['model'] ?? module['default']) as Partial<Model> | undefined;
  if (typeof own?.step !== 'function' || own.initial === undefined || !isPlain(own)) {
    throw refusal('expected `export const model = { initial, step(state, input, output) {…} }`');
  }
  if (own.initial === null) {
    throw refusal('`initial` is null, with which step refuses an operation; use { value: null }');
  }

  /** An exception in the model is the user's mistake, and says nothing about the history. */
  function guarded(name: string, call: (...args: unknown[]) => unknown) {
    return (...args: unknown[]): unknown => {
      try {
        return call.apply(own, args);
      } catch (error) {
        throw refusal(`${name} has thrown ${String(error)}`);
      }
    };
  }
  const members = Object.entries(own).map(([name, member]) => [
    name,
    typeof member === 'function' ? guarded(name, member as () => unknown) : member,
  ]);
  const model = Object.fromEntries(members) as Model;
  const step = guarded('step', own.step);

  function checked(state: unknown): unknown {
    if (freezeIfPlain(state) || model.keyOf !== undefined) return state;
    throw refusal('a state is not plain data; use arrays and objects, or add `keyOf(state)`');
  }
  return {
    ...model,
    name: basename(path),
    initial: checked(own.initial),
    step(state, input, output) {
      // Only plain data is frozen, so the key must show a change of any other state.
      const key = model.keyOf?.(state);
      const next = step(state, input, output);
      if (key !== model.keyOf?.(state)) throw refusal('step has changed its state; return a copy');
      if (next !== undefined && next !== false) return checked(next);
      if (next === false && typeof own.initial === 'boolean') return next;
      throw refusal(`step returned ${next} for ${toJson(input)}; return the next state, or null`);
    },
  };
}

/**
 * The checker returns to earlier states and compares them as JSON. A changed state, or a Map that
 * looks like `{}`, would give a wrong verdict.
 */
function freezeIfPlain(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return isPlain(value) && Object.values(Object.freeze(value)).every(freezeIfPlain);
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return Array.isArray(value) || prototype === Object.prototype || prototype === null;
}
