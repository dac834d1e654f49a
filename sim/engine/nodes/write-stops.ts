/** The nodes of a class that have stopped with an error after one of their writes had failed. */
import type { World } from '../world-interface.ts';

/** What such a node passes to `noteExit`. */
export interface WriteStop {
  readonly isAfterFailedWrite: true;
  /** The error, with its stack. */
  readonly text: string;
  /** Its first line without numbers, which is the same in other runs. */
  readonly key: string;
  /** Whether the failed write is known to be the cause. */
  readonly isExplained: boolean;
}

type PlacedStop = WriteStop & { readonly node: string; readonly event: number };

/** The latest is first. */
export function writeStopsIn({ exits = null, nodeIds }: World): PlacedStop[] {
  const stops: PlacedStop[] = [];
  for (let one = exits; one !== null; one = one.before) {
    const { exit, node, event } = one;
    if (isWriteStop(exit)) stops.push({ ...exit, node: String(nodeIds[node]), event });
  }
  return stops;
}

function isWriteStop(exit: unknown): exit is WriteStop {
  return (exit as Partial<WriteStop>).isAfterFailedWrite === true;
}
