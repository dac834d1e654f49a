/**
 * Keeps one member of a cluster away for most of a run, while the others go on. That outlasts an
 * election and the leases after it, which a series of short faults never does.
 */
import type { PendingEvent, World } from '../../engine/index.ts';
import { pick, programOf, replicasOf, type FaultName } from '../../faults/index.ts';
import { Aimer, type Gap } from './aimer.ts';
import type { Setting } from './setting.ts';
import type { TimedRun } from './timed.ts';

/** The busiest member is usually the leader. */
const BUSIEST_ONE_IN = 2;

/** Only a disk that hangs stops some threads and not the others, so it gets half of the runs. */
const HOLDS = ['disk', 'disk', 'disk', 'partition', 'partition', 'pause'] as const;
const ENDS = ['kill', 'crash'] as const;

const membersAmong = (targets: readonly string[] = []): string[] =>
  targets.filter((one) => replicasOf(one, targets).length > 1);

/** The kinds of faults that may keep a member of a cluster away. */
export const absencesIn = ({ model }: Setting): FaultName[] =>
  HOLDS.filter((kind) => membersAmong(model[kind]).length > 0);

export class Absence extends Aimer {
  /** By node: the messages from its peers. A leader gets the most. */
  private readonly heard = new Map<string, number>();
  private readonly kind: FaultName;
  private absent: string | null = null;
  private dueUs: number;

  constructor(run: TimedRun) {
    super(run);
    this.kind = pick(run.draw, absencesIn(run.setting));
    // With a disk that hangs it still gets all messages, so its peers keep nothing for it.
    this.left = this.kind === 'disk' ? 1 : 1 + run.draw(2);
    this.dueUs = Math.floor(this.windowUs / 8) + this.upTo(this.windowUs / 4);
  }

  protected injectsIn(world: World, { nowUs, nextUs }: Gap): boolean {
    const atUs = Math.max(this.dueUs, nowUs + 1);
    if (atUs >= Math.min(nextUs, this.windowUs - 1000)) return false;
    if (this.absent === null) this.hold(world, atUs);
    else this.restartPeers(world, this.absent, atUs);
    this.left--;
    return true;
  }

  protected perform(world: World, event: PendingEvent): void {
    const to = world.nodeIds[event.actor] ?? '';
    const from = world.nodeIds[event.from] ?? '';
    if (to !== from && programOf(to) === programOf(from))
      this.heard.set(to, (this.heard.get(to) ?? 0) + 1);
    world.perform(event);
  }

  private hold(world: World, atUs: number): void {
    const { draw, heard, kind, setting, windowUs } = this;
    const members = membersAmong(setting.model[kind]);
    const busiest = members.reduce((a, b) => ((heard.get(b) ?? 0) > (heard.get(a) ?? 0) ? b : a));
    this.absent = draw(BUSIEST_ONE_IN) === 0 ? busiest : pick(draw, members);
    // It returns early enough for a failpoint to hit it while it catches up.
    const forUs = 1000 * Math.ceil((0.9 * (windowUs - atUs)) / 1000);
    this.inject(world, { kind, who: 0, atUs, forUs, holds: true }, [this.absent]);
    this.dueUs = atUs + forUs - this.upTo(forUs / 3);
  }

  /** They lose what they have kept for it in memory, so it must catch up from their files. */
  private restartPeers(world: World, absent: string, atUs: number): void {
    const { model } = this.setting;
    const kinds = ENDS.filter((kind) => model[kind]?.includes(absent));
    if (kinds.length === 0) return;
    const kind = pick(this.draw, kinds);
    const peers = replicasOf(absent, model[kind] ?? []).filter((one) => one !== absent);
    this.inject(world, { kind, who: 0, atUs, forUs: 1000 }, peers);
  }
}
