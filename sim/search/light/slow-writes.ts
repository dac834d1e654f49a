/**
 * Most worlds of a search have disks that sync at once, to save events of the engine. A light walk
 * can afford the syncs, so it moves to a world that has them.
 */
import { hashPlain, timed, type World } from '../../engine/index.ts';
import type { SearchContext } from '../search-strategy.ts';

/** The run seeds whose worlds are looked at. */
const CANDIDATES = 16;

interface Candidate {
  readonly number: number;
  readonly world: World;
}

const candidates = new WeakMap<SearchContext, readonly Candidate[]>();

/** Whether the protocol acts on the end of a write, and other events can come before that. */
export function noticesWrites({ protocol, config }: World): boolean {
  return protocol.onPersisted !== undefined && config.disk.syncUs > 0;
}

/** A copy of the world in which the walks of a run seed begin, with that world's own run seed. */
export function worldForWalks(context: SearchContext, number: number): Candidate {
  const world = context.copy(number, timed);
  if (world.protocol.onPersisted === undefined || noticesWrites(world)) return { number, world };
  // A world with tuned options has bugs of its own.
  const options = hashPlain(0, world.options);
  const alike = candidatesOf(context).filter((one) => hashPlain(0, one.world.options) === options);
  const other = alike[Math.abs(number) % alike.length];
  return other === undefined ? { number, world } : { ...other, world: other.world.fork(timed) };
}

function candidatesOf(context: SearchContext): readonly Candidate[] {
  let found = candidates.get(context);
  if (found === undefined) {
    const all = Array.from({ length: CANDIDATES }, (_, number) => {
      return { number, world: context.copy(number, timed) };
    });
    found = all.filter(({ world }) => noticesWrites(world));
    candidates.set(context, found);
  }
  return found;
}
