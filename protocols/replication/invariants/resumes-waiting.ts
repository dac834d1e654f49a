/** A fallback ends: a primary does not go on acknowledging alone while its backups keep up. */
import { nodeIdOf } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { ReplicationOptions } from '../options.ts';
import type { ReplicationState } from '../state.ts';
import { disksPromised, stateOf } from './cluster.ts';

/** It is on by default only with `fallback_ms`. */
export const resumesWaiting: Invariant = {
  id: 'replication/resumes-waiting',
  title: 'after a fallback, a primary waits for its backups again once they keep up',
  source: 'MySQL 8.0 manual, 19.4.10 (it returns to semi-synchronous replication)',
  create: () => new ResumesWaiting(),
};

/** Backups keep up if they confirm an entry within this share of `fallback_ms`. */
const PROMPT = 1 / 4;

/** A right primary resumes after two such entries. The others allow for a fast clock. */
const MOST_ALONE = 5;

/** The last entry that a primary has acknowledged alone, until its backups confirm it. */
interface Sample {
  readonly epoch: number;
  readonly index: number;
  readonly at: number;
  /** How many samples in a row the backups have confirmed promptly before this one. */
  readonly prompt: number;
}

/** O(nodes) after an event of a primary with `fallback_ms`, else O(1). */
class ResumesWaiting implements Monitor {
  judged = false;
  private samples = new Map<number, Sample>();

  afterEvent(world: WorldView, node: number): Finding | null {
    const { fallbackMs } = world.options as ReplicationOptions;
    const state = stateOf(world, node);
    if (fallbackMs === null || state?.role !== 'primary') return null;
    const { epoch, committed } = state;
    const known = this.samples.get(node);
    const last = known?.epoch === epoch ? known : undefined;
    if (last !== undefined && !isBackedUp(world, state, last.index)) return null;
    this.judged ||= last !== undefined;
    this.samples.delete(node);
    // A new primary knows of commits before it has heard from its backups.
    if (state.log.termAt(committed) !== epoch || isBackedUp(world, state, committed)) return null;
    const isPrompt = last !== undefined && world.now - last.at < PROMPT * fallbackMs * 1000;
    const prompt = isPrompt ? last.prompt + 1 : 0;
    this.samples.set(node, { epoch, index: committed, at: world.now, prompt });
    if (prompt < MOST_ALONE) return null;
    const name = nodeIdOf(world, node);
    const message = `${name} still acknowledges writes alone, although its backups keep up`;
    return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
  }

  fork(): ResumesWaiting {
    return Object.assign(new ResumesWaiting(), this, { samples: new Map(this.samples) });
  }
}

/** Whether as many backups have confirmed the entry as the mode promises. */
function isBackedUp(world: WorldView, { progress }: ReplicationState, index: number): boolean {
  const backups = Object.values(progress).filter(({ match }) => match >= index);
  return backups.length + 1 >= disksPromised(world);
}
