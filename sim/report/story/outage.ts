/** Whether clients were served while a region, or a stated number of nodes, was down. */
import type { FaultAction, World } from '../../engine/index.ts';
import { ms } from '../../faults/index.ts';
import { historyOf, serviceRates } from '../../history/index.ts';
import { isOutageGroup, printable } from '../../support/values/index.ts';

export class Outage {
  private current: { readonly fromUs: number; readonly nodes: readonly string[] } | null = null;
  private firstUs = Infinity;

  /** The details for the line of the fault that has just happened. */
  afterFault(world: World, done: FaultAction): string[] {
    const { current } = this;
    if (current === null) {
      const named = done.kind === 'crash' ? (world.lastFault?.['nodes'] as string[]) : [];
      if (world.clients.length > 0 && named?.some(isOutageGroup)) {
        this.current = { fromUs: world.now, nodes: done['nodes'] as string[] };
        this.firstUs = Math.min(this.firstUs, world.now);
      }
      const regions = (named ?? []).flatMap((name) => /^\{region:(.+)\}$/s.exec(name)?.[1] ?? []);
      return regions.map((region) => `the region ${printable(region)} is lost`);
    }
    const hasEnded = world.nodes.some(
      ({ id, status }) => status === 'up' && current.nodes.includes(id),
    );
    if (!hasEnded) return [];
    this.current = null;
    return [serviceText(world, this.firstUs, current.fromUs)];
  }
}

function serviceText(world: World, firstUs: number, fromUs: number): string {
  const history = historyOf(world);
  const { before, during } = serviceRates(history, { firstUs, fromUs, toUs: world.now });
  const earlier = `${rounded(before)} before ${ms(firstUs)}`;
  // An operation that began before the crash does not count: its reply may have been in flight.
  const isServed =
    during > 0 || history.some(({ outcome, invokedAt }) => outcome === 'ok' && invokedAt >= fromUs);
  if (!isServed) return `meanwhile no client was served; operations a second: ${earlier}`;
  return `operations a second: ${rounded(during)} in the second half of the outage, ${earlier}`;
}

function rounded(rate: number): number {
  return rate >= 10 ? Math.round(rate) : Number(rate.toPrecision(2));
}
