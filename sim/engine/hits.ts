/** What faults have hit. A fault that lasts, such as a partition, may meet nothing to act on. */
import type { Struck } from './event.ts';

/** The ways in which a fault takes effect. */
type Effect =
  /** A network rule has dropped, delayed or copied a message. */
  | 'rule'
  /** One message in flight was copied. */
  | 'copy'
  /** An event has waited for a paused node. */
  | 'wait'
  /** A node has read a wrong time, or has used a clock that runs at a wrong rate. */
  | ('wrong-time' | 'wrong-rate')
  /** A lookup of a node has failed, or the name of a node has led to another one. */
  | ('failed-lookup' | 'alias')
  /** A disk has delayed or refused a call. */
  | ('slow' | 'full' | 'failing')
  /** A disk has lost synced data, has kept a part of a write, or has changed what it stores. */
  | ('lying-fsync' | 'torn-write' | 'damage')
  /** A Byzantine node has misbehaved. */
  | 'lie';

export interface Mark {
  readonly effect: Effect;
  /** The name of the rule or of the node. */
  readonly place: string;
}

/** A list that forks share, latest first. No trace and no hash has it. */
export interface Hit extends Mark {
  readonly at: number;
  readonly event: number;
  readonly before: Hit | undefined;
}

export interface HitEffects {
  /** For a protocol that applies a fault by itself. The default of `place` is its node. */
  noteHit?(effect: Mark['effect'], place?: string): void;
}

/** The part of a world that has its hits. */
interface WithHits {
  readonly now: number;
  readonly eventIndex: number;
  readonly struck: Struck | null;
  hits?: Hit | undefined;
}

/** Keeps only the first of equal hits between two faults, so the list stays short. */
export function noteHit(world: WithHits, effect: Mark['effect'], place: string): void {
  const lastFault = world.struck?.event ?? -1;
  for (let hit = world.hits; hit !== undefined && hit.event > lastFault; hit = hit.before) {
    if (hit.effect === effect && hit.place === place) return;
  }
  world.hits = { effect, place, at: world.now, event: world.eventIndex, before: world.hits };
}
