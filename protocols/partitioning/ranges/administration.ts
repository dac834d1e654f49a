/** Administrative requests for a range that the node owns. */
import type { Command, Request } from '../../../sim/engine/index.ts';
import type { Host } from '../../common/index.ts';
import type { RangeEffects } from './messages.ts';
import { begin } from './owner.ts';
import { contains, type Change } from './routes.ts';
import type { RangeRules } from './rules.ts';
import type { RangeState } from './state.ts';

/** The request types and their required fields. */
export const administration: ReadonlyMap<string, readonly string[]> = new Map([
  ['move-range', ['key', 'to']],
  ['split-range', ['key']],
  ['merge-range', ['key']],
]);

/** Returns true if this was an administrative request. Its answer does not await the change. */
export function onAdministration(
  host: Host,
  rules: RangeRules,
  state: RangeState,
  request: Request,
  effects: RangeEffects,
): boolean {
  const { command } = request;
  if (!administration.has(command.type)) return false;
  const key = typeof command['key'] === 'string' ? command['key'] : '';
  // The node may still have an old copy of a range that has left and come back within another.
  const [held] = state.held
    .filter(({ start, end }) => contains(start, end, key))
    .toSorted((a, b) => b.epoch - a.epoch);
  const change = changeOf(command, key);
  if (held === undefined || change === null) {
    effects.respond(request, { type: 'error', code: 'LEADER_NOT_FOUND' });
    return true;
  }
  begin(host, rules, state, held, change, effects);
  effects.respond(request, { type: 'ok', value: null });
  return true;
}

function changeOf({ type, to }: Command, key: string): Change | null {
  if (type === 'split-range') return { kind: 'split', at: key };
  if (type === 'merge-range') return { kind: 'merge' };
  return typeof to === 'string' ? { kind: 'move', to } : null;
}
