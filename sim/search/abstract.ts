/**
 * The abstract state of a world: roles, terms and logs relative to each other, without node names.
 * A search uses it to measure novelty. It is built from `observe()` alone.
 */
import { finish, mix, mixString, type Observation, type World } from '../engine/index.ts';

/** Larger epoch differences are clamped, and only the last entries of a log count. */
const MOST_APART = 3;
const ENTRIES = 12;

/** Equal for worlds that differ only by renaming nodes or by adding a constant to all epochs. */
export function abstractState(world: World): number {
  const seen: Observation[] = [];
  let down = 0;
  let lowest = Infinity;
  for (const { status, state } of world.nodes) {
    if (status === 'down' || state === null) {
      down++;
      continue;
    }
    const observation = world.protocol.observe(state);
    seen.push(observation);
    if (observation.epoch < lowest) lowest = observation.epoch;
  }
  const terms = termsOf(seen);
  // A sum, so that the order of the nodes does not matter.
  let sum = 0;
  for (const observation of seen) sum = (sum + looksOf(observation, lowest, terms)) | 0;
  return finish(mix(sum, down)) >>> 0;
}

function looksOf(observation: Observation, lowest: number, terms: readonly number[]): number {
  const { role, epoch, decided, log } = observation;
  let h = mix(mixString(1, role), Math.min(MOST_APART, epoch - lowest));
  if (log === null) return finish(mix(h, decided));
  const { lastIndex } = log;
  const first = Math.max(log.firstIndex, lastIndex - ENTRIES + 1);
  h = mix(mix(h, lastIndex), Math.min(lastIndex, decided));
  for (let index = first; index <= lastIndex; index++) {
    h = mix(h, terms.indexOf(log.termAt(index)));
  }
  return finish(h);
}

/** The terms of all entries considered, ascending. Entries are hashed by their term's rank. */
function termsOf(seen: readonly Observation[]): number[] {
  const terms: number[] = [];
  for (const { log } of seen) {
    if (log === null) continue;
    const first = Math.max(log.firstIndex, log.lastIndex - ENTRIES + 1);
    for (let index = first; index <= log.lastIndex; index++) {
      const term = log.termAt(index);
      if (!terms.includes(term)) terms.push(term);
    }
  }
  return terms.sort((a, b) => a - b);
}
