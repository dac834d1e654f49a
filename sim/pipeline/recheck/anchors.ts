/** Ties the faults of a timed run to its events, which move when the code changes. */
import type { TimedFault } from '../../faults/index.ts';
import type { Trace } from '../../trace/index.ts';

export interface Anchor {
  /** The position of the fault in the order of time, from 0. */
  readonly fault: number;
  /** Such as `redis<-worker-1 SET`. */
  readonly event: string;
  /** How many events of its kind lie between the previous fault and this event. */
  readonly nth: number;
  /** From the event to the fault. */
  readonly offsetUs: number;
}

/** Each costs part of a run to find again. Later faults keep their distances. */
const MOST_FAULTS = 6;

/** The numbers of hosts, timers and requests differ between runs. */
export const kindOfEvent = (stem: string): string => stem.replaceAll(/\d+/g, '');

/** The receiver, and the sender if there is one. */
export const hostsOf = (stem: string): string[] => (stem.split(' ')[0] ?? '').split('<-');

/** For each fault: the last event of its nodes, and their messages just before and after it. */
export function anchorsIn({ events }: Trace, faults: readonly TimedFault[]): Anchor[] {
  const first = events.find(({ kind }) => kind === 'fault');
  if (first === undefined) return [];
  const readyAt = first.at - (faults[0]?.atUs ?? 0);
  return faults.slice(0, MOST_FAULTS).flatMap(({ fault, atUs }, index) => {
    const [from, to] = [readyAt + (faults[index - 1]?.atUs ?? 0), readyAt + atUs];
    const since = events.filter(({ kind, at }) => kind !== 'fault' && at > from);
    const names = JSON.stringify(fault);
    const hit = since.filter(({ stem }) => hostsOf(stem).some((id) => names.includes(`"${id}"`)));
    const own = hit.length > 0 ? hit : since;
    const messages = own.filter(({ stem }) => hostsOf(stem).length > 1);
    const near = new Set([
      messages.findLast(({ at }) => at < to),
      own.findLast(({ at }) => at < to),
      messages.find(({ at }) => at >= to),
    ]);
    return [...near]
      .filter((event) => event !== undefined)
      .map((event) => {
        const alike = since.filter(({ stem }) => kindOfEvent(stem) === kindOfEvent(event.stem));
        const nth = alike.indexOf(event);
        return { fault: index, event: event.stem, nth, offsetUs: to - event.at };
      });
  });
}
