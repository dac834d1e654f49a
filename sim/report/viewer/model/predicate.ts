/** "Run until": `n3.role = leader`, `commitIndex >= 5`, `violation`, `fault`, `leader`. */
import { exactText, isMapping } from '../../../engine/index.ts';
import type { TracedNode } from '../../../trace/index.ts';
import { projectionOf, valueAt } from './projection.ts';
import type { States } from './states.ts';
import type { Store } from './store.ts';

export const predicateHelp =
  'n3.role = leader · commitIndex >= 5 · n1.log.entries.length > 2 · leader · fault · violation';

/** Whether the condition holds after an event. */
type Predicate = (store: Store, states: States, index: number) => boolean;

/** Returns the condition, or an error message. */
function parsePredicate(text: string): Predicate | string {
  const words = text.trim();
  if (words === 'violation') return ({ violation }, _states, index) => violation?.event === index;
  if (words === 'fault') return ({ summary }, _states, index) => summary.faults.includes(index);
  if (words === 'leader') return ({ summary }, _s, index) => summary.elections.includes(index);
  const found = /^(?:(n\d+)\.)?([\w.]+)\s*(>=|<=|!=|=|>|<)\s*(.+)$/.exec(words);
  if (found === null) return `invalid condition; examples: ${predicateHelp}`;
  const [, node, path, operator, raw] = found as unknown as [string, string?, ...string[]];
  const value = (raw ?? '').replaceAll(/^"|"$/g, '');
  return (store, states, index) => {
    const cluster = states.at(index);
    const among = cluster.filter((_, i) => node === undefined || store.header.nodes[i] === node);
    return among.some((one) =>
      compares(fieldOf(store, one, path as string), operator as string, value),
    );
  };
}

/**
 * The first event after `index` at which the condition becomes true; null if there is none; an
 * error message if `text` is invalid.
 */
export function runUntil(
  store: Store,
  states: States,
  index: number,
  text: string,
): number | string | null {
  const predicate = parsePredicate(text);
  if (typeof predicate === 'string') return predicate;
  // A condition that already holds must first become false, or the cursor would never skip ahead.
  let held = index >= store.first && predicate(store, states, index);
  for (let i = index + 1; i < store.scanned; i++) {
    const holds = predicate(store, states, i);
    if (holds && !held) return i;
    held = holds;
  }
  return null;
}

function fieldOf({ panel }: Store, node: TracedNode, path: string): unknown {
  const { role, epoch } = projectionOf(panel, node);
  if (path === 'role') return role;
  if (path === 'epoch') return epoch;
  if (path === 'status') return node.status;
  const steps = path.split('.');
  const isLength = steps.at(-1) === 'length';
  const value = valueAt(node.state, isLength ? steps.slice(0, -1) : steps);
  if (!isLength) return value;
  if (Array.isArray(value)) return value.length;
  return isMapping(value) ? Object.keys(value).length : undefined;
}

function compares(actual: unknown, operator: string, wanted: string): boolean {
  if (actual === undefined) return false;
  const text = typeof actual === 'string' ? actual : exactText(actual);
  if (operator === '=') return text === wanted;
  if (operator === '!=') return text !== wanted;
  const [a, b] = [Number(actual), Number(wanted)];
  if (operator === '>') return a > b;
  if (operator === '<') return a < b;
  return operator === '>=' ? a >= b : a <= b;
}
