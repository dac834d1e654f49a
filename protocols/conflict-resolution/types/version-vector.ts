/**
 * Version vectors with siblings (Parker et al. 1983; Dynamo, SOSP 2007, §4.4). Each version records
 * what its writer had seen. Concurrent versions are kept until a client that has seen them all
 * writes again. Vectors count clients: if they counted servers, a write could appear to have seen
 * versions that its client had not.
 */
import { canonical } from '../../../sim/engine/index.ts';
import type { Plain } from '../../../sim/engine/index.ts';
import { includes, increment, join, zero, type Vector } from '../vectors.ts';
import type { ReplicatedType, Stamp } from './type.ts';

type Version = { readonly vector: Vector; readonly value: Plain };

/** Concurrent versions, sorted. */
export type SiblingsState = readonly Version[];

/** Picks the vector entry for a write, and its new count. */
type Writer = (stamp: Stamp) => readonly [writer: string, count: number];

export function versionVectors(
  writerOf: Writer = ({ client, sequence }) => [client, sequence],
): ReplicatedType<SiblingsState> {
  return {
    initial: Object.freeze([]),
    update(_state, { type, value = null }, stamp) {
      if (type !== 'put' && type !== 'delete') return null;
      const seen = (stamp.context ?? zero) as Vector;
      const [writer, count] = writerOf(stamp);
      const vector = increment(seen, writer, count - (seen[writer] ?? 0));
      return [{ vector, value: type === 'put' ? value : null }];
    },
    merge(one, other) {
      const all = [...one, ...other];
      const kept = all.filter(({ vector }, i) =>
        all.every((rival, j) => {
          if (i === j || !includes(rival.vector, vector)) return true;
          return includes(vector, rival.vector) && i < j;
        }),
      );
      return kept.toSorted((a, b) => (canonical(a) < canonical(b) ? -1 : 1));
    },
    value: (state) => readSiblings(state.map(({ value }) => value)),
    contextOf: (state) => state.reduce((all, { vector }) => join(all, vector), zero),
  };
}

/** A single version reads as its value. Several read as a list, in the same order everywhere. */
export function readSiblings(values: readonly Plain[]): Plain {
  if (values.length <= 1) return values[0] ?? null;
  return values.toSorted((a, b) => (canonical(a) < canonical(b) ? -1 : 1));
}
