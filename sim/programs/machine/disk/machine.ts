/** What happens to a node's disk at a start and at a power cut, while no program runs. */
import type { Effects, AnyMessage, HitEffects, PowerLoss } from '../../../engine/index.ts';
import { Harsh, type HostPlan } from '../harsh.ts';
import { silentWorld, type HarshReport } from '../part.ts';
import type { Disk } from './disk.ts';
import { afterPowerCut } from './power-cut.ts';
import { StoredDisk } from './stored.ts';
import { syncAll, withEarlierSync } from './sync.ts';

/**
 * Simulated services are not under test, and their files have no checksums. They get a file system
 * that keeps the order of writes.
 */
export function withoutDiskBehaviours(plan: HostPlan): HostPlan {
  const { strict_sync: _a, partial_write_back: _b, async_delays: _c, ...others } = plan;
  return others;
}

/** Without `strict_sync`, everything that the previous process wrote counts as synced. */
export function diskAtStart(disk: Disk, plan: HostPlan): Disk {
  if (plan.strict_sync !== undefined) return disk;
  const copy = { ...disk };
  syncAll(copy);
  return copy;
}

interface Cached {
  /** The disk with all that the program has written. */
  readonly written: Disk;
  /** The disk at each sync that the program would still be waiting for. */
  readonly waiting: readonly Disk[];
  readonly plan: HostPlan;
}

export function losePower(
  { written, waiting, plan }: Cached,
  { isTorn, isLying, durable, syncedAtStart }: PowerLoss<{ readonly disk: StoredDisk }>,
  effects: Effects<AnyMessage, string> & HitEffects,
): StoredDisk {
  const seed = effects.choose(0x1_0000_0000);
  const reportHarsh = (report: HarshReport | Pick<Required<HarshReport>, 'rare'>) =>
    effects.log({ event: 'machine', context: { host: effects.self, ...report } });
  const harsh = new Harsh({
    world: { ...silentWorld, reportHarsh },
    startOptions: { seed, harsh: plan },
  });
  const draw = (bound: number) => effects.choose(bound);
  // What follows a synchronous sync that is in flight has not happened yet.
  const reached = waiting[harsh.isOn('partial_write_back') ? draw(waiting.length) : 0] ?? written;
  const cached = isLying ? (durable?.disk ?? new StoredDisk()).disk : reached;
  const before = syncedAtStart ? withEarlierSync(cached, syncedAtStart as Disk) : cached;
  const { disk, losses, rare, hasPartialFile } = afterPowerCut(before, {
    now: effects.monotonic?.() ?? effects.now(),
    isTorn,
    isExt4: harsh.isOn('linux'),
    draw,
    survivor: (odds) => harsh.occasion('partial_write_back', odds),
  });
  for (const one of rare) reportHarsh({ rare: one });
  if (isTorn && hasPartialFile) effects.noteHit?.('torn-write');
  const lie = isLying ? ['has lost what it wrote after the last sync that did not lie'] : [];
  return new StoredDisk(disk, [...lie, ...losses]);
}
