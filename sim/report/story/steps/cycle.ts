/** Counts the messages and timers since the last fault, to tell what a stalled cluster repeats. */
import {
  EventKind,
  payloadType,
  type FaultAction,
  type PendingEvent,
  type World,
} from '../../../engine/index.ts';

/** The events of one type on one link, or of one timer at one node. */
export interface Repetition {
  readonly type: string;
  readonly sinceUs: number;
  untilUs: number;
  times: number;
  /** The latest of them. The engine may use an event's own object again. */
  last: Pick<PendingEvent, 'kind' | 'from' | 'actor' | 'payload' | 'name' | 'key'>;
}

/** A large cluster has too many links to count them all. */
const MOST_COUNTED = 10_000;
const LEAST_TIMES = 3;
/** A timeout that doubles fires at least once in this last share of the time. */
const LAST_SHARE = 2 / 3;

/** Whether a cycle begins anew after it. A check sends requests, and a node may lie to the end. */
export function disturbs({ kind }: FaultAction): boolean {
  return kind !== 'request' && kind !== 'lie';
}

/** By node: its epoch, or null if it is down. */
export function epochsIn({ nodes, protocol }: World): (number | null)[] {
  return nodes.map(({ status, state }) =>
    status === 'down' || state === null ? null : protocol.observe(state).epoch,
  );
}

export class Cycle {
  /** The first event after the last fault. */
  firstEvent = 0;
  /** By node: its epoch after the last fault, or null if it was down. */
  epochsAtCalm: readonly (number | null)[] = [];
  private calmSinceUs = 0;
  private readonly counted = new Map<string, Repetition>();

  /** Call it at the start of the run, and after each fault that disturbs. */
  begin(world: World): void {
    this.firstEvent = world.eventIndex + 1;
    this.calmSinceUs = world.now;
    this.epochsAtCalm = epochsIn(world);
    this.counted.clear();
  }

  count({ kind, from, actor, payload, name, key }: PendingEvent, atUs: number): void {
    if (kind !== EventKind.message && kind !== EventKind.timer) return;
    const type = kind === EventKind.message ? payloadType(payload) : name;
    const id = `${kind} ${from} ${actor} ${type}`;
    const last = { kind, from, actor, payload, name, key };
    const known = this.counted.get(id);
    if (known !== undefined) {
      known.untilUs = atUs;
      known.times++;
      known.last = last;
    } else if (this.counted.size < MOST_COUNTED) {
      this.counted.set(id, { type, sinceUs: atUs, untilUs: atUs, times: 1, last });
    }
  }

  /** What has not stopped long before `endUs`, in the order in which it began. */
  repeatedUntil(endUs: number): Repetition[] {
    return [...this.counted.values()].filter(({ times, untilUs }) =>
      goesOn(times, untilUs, this.calmSinceUs, endUs),
    );
  }
}

/** Whether something that has happened `times` times, last at `lastUs`, belongs to a cycle. */
export function goesOn(times: number, lastUs: number, calmSinceUs: number, endUs: number): boolean {
  return times >= LEAST_TIMES && lastUs >= endUs - LAST_SHARE * (endUs - calmSinceUs);
}
