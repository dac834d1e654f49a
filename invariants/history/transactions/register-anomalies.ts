/** Names the anomaly between a few register transactions, as Adya and Elle do. */
import type { History } from '../../../sim/history/index.ts';
import { type Dependencies, type ReadAnomaly, initialSource } from '../dependencies.ts';
import { findCycle } from './cycles.ts';
import { type Level, edgeKinds } from './levels.ts';
import { orderEdges } from './register-orders.ts';

const namesOfReads: Readonly<Record<ReadAnomaly['name'], string>> = {
  'thin-air read': 'thin-air-read',
  'aborted read': 'G1a',
  'intermediate read': 'G1b',
  'future read': 'future-read',
  'internal inconsistency': 'internal',
};

/** Empty if the name would depend on a write order that no read reveals. Quadratic. */
export function registerAnomalies(core: History, found: Dependencies, level: Level): string[] {
  if ('outside' in found) return [];
  if ('anomaly' in found) return [namesOfReads[found.anomaly.name]];
  const { nodes } = found;
  const edges = orderEdges(core, nodes, level);
  const link = (from: number, to: number, kind: number): void => {
    edges.from.push(from);
    edges.to.push(to);
    edges.kind.push(kind);
  };
  for (const [reader, { reads, writes }] of nodes.entries()) {
    for (const { key, from } of reads) {
      if (from !== initialSource) link(from, reader, edgeKinds.wr);
      for (const [writer, other] of nodes.entries()) {
        if (writer === reader || !other.writes.has(key)) continue;
        const isUpdate = other.reads.some((read) => read.key === key && read.from === from);
        const isLost = isUpdate && writes.has(key);
        if (isLost && level.forbids.includes('lost-update')) return ['lost-update'];
        if (isUpdate || from === initialSource) link(reader, writer, edgeKinds.rw);
      }
    }
  }
  const cycle = findCycle(nodes.length, edges, level);
  return cycle === null ? [] : [cycle.name];
}
