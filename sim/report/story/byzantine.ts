/**
 * Byzantine behaviour in an overview. Lies are counted, and the notes of their receivers tell why
 * they failed. Only the last lies before a violation get lines of their own.
 */
import type { FaultAction, LogEvent, World } from '../../engine/index.ts';
import { latestFaultText, byzantineFaultsEnd, withForgedFields } from '../../faults/index.ts';
import { adversaryOf, behaviourOf, isLying, type Fault } from '../../faults/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import { count, some, type DeferredText } from './format.ts';
import { lyingAtTimesText, MOST_PERIODS } from './steps/index.ts';
import { groupBy } from './group-by.ts';

const MOST_LIES = 6;
const MOST_WAYS = 3;

/** A period in which a node has a Byzantine fault. */
export interface ByzantinePeriod {
  readonly id: string;
  readonly fromUs: number;
  toUs: number;
}

export class ByzantineLines {
  private readonly periods: ByzantinePeriod[] = [];
  /** For each Byzantine node, how often it misbehaved in each way. */
  private readonly ways = new Map<string, Map<string, number>>();
  private readonly lastLies: StoryLine[] = [];
  /** The logs of the current event, and whether a Byzantine fault was in force before it. */
  private logs: LogEvent[] = [];
  private wasByzantine = false;
  private starts = 0;

  before(world: World): void {
    if (this.logs.length > 0) this.logs = [];
    this.wasByzantine = isLying(world);
  }

  onLog(event: LogEvent): void {
    this.logs.push(event);
  }

  /** Like `latestFaultText`, with a lie's changed fields. */
  describe(world: World, done: FaultAction): string | null {
    return latestFaultText(world, withForgedFields(done, this.logs));
  }

  /** Records any fault, and returns its line in place of `text`. Null if it is only counted. */
  line(world: World, done: FaultAction, text: string): DeferredText | null {
    const fault = done as Fault;
    if (fault.kind === 'end' || fault.kind === 'heal') this.closePeriods(world);
    switch (fault.kind) {
      case 'byzantine':
        return this.started(world, fault.nodes, text);
      case 'lie':
        this.countLie(/<-(\w+)/.exec(fault.message)?.[1] ?? '', behaviourOf(fault));
        return this.lieLine(world, text);
      case 'amnesia':
      case 'twin':
        for (const node of fault.nodes) this.countLie(node, fault.kind);
        return this.lieLine(world, text);
      default:
        return done.kind === 'end' && done['what'] === 'byzantine' ? this.ended(world, text) : text;
    }
  }

  get lyingPeriods(): readonly ByzantinePeriod[] {
    if (!this.isFolded) return this.periods;
    return [...groupBy(this.periods, ({ id }) => [id]).values()].map((own) => ({
      ...(own[0] as ByzantinePeriod),
      toUs: (own.at(-1) as ByzantinePeriod).toUs,
    }));
  }

  liesBeforeViolation({ violation }: World): readonly StoryLine[] {
    return violation === null ? [] : this.lastLies;
  }

  /** `Byzantine node n2 misbehaves 40 times (equivocate 30, replay 10)`, or null. */
  summary(): string | null {
    const parts = [...this.ways].map(([sender, ways]) => {
      const all = [...ways.values()].reduce((sum, times) => sum + times, 0);
      const each = [...ways].map(([how, times]) => `${how} ${times}`).join(', ');
      const how = ways.size > MOST_WAYS ? `in ${ways.size} ways` : `(${each})`;
      return `Byzantine node ${sender} misbehaves ${count(all, 'time')} ${how}`;
    });
    return parts.length === 0 ? null : some(parts);
  }

  private get isFolded(): boolean {
    return this.starts > MOST_PERIODS;
  }

  private started({ now }: World, nodes: readonly string[], text: string): DeferredText {
    const { periods } = this;
    this.starts++;
    const added = nodes.filter((node) => !periods.some(({ id }) => id === node));
    for (const id of nodes) {
      const isOpen = periods.some((period) => period.id === id && period.toUs === Infinity);
      if (!isOpen) periods.push({ id, fromUs: now, toUs: Infinity });
    }
    return () => {
      if (!this.isFolded) return text;
      return added.length === 0 ? null : lyingAtTimesText(added);
    };
  }

  private ended(world: World, text: string): DeferredText | null {
    if (!this.wasByzantine) return null;
    if (isLying(world)) return () => (this.isFolded ? null : text);
    const { starts } = this;
    return () => (this.isFolded && starts < this.starts ? null : byzantineFaultsEnd);
  }

  private closePeriods(world: World): void {
    const active = isLying(world) ? adversaryOf(world).active : [];
    const lying = new Set(active.flatMap(({ nodes }) => nodes.map((node) => world.nodeIds[node])));
    for (const period of this.periods) {
      if (!lying.has(period.id)) period.toUs = Math.min(period.toUs, world.now);
    }
  }

  private countLie(sender: string, how: string): void {
    const ways = this.ways.get(sender) ?? new Map<string, number>();
    this.ways.set(sender, ways.set(how, (ways.get(how) ?? 0) + 1));
  }

  /** Outside a Byzantine fault, the scenario has written this very lie, so it keeps its line. */
  private lieLine({ now, eventIndex }: World, text: string): string | null {
    if (!this.wasByzantine) return text;
    this.lastLies.push({ at: now, event: eventIndex, text, details: [] });
    if (this.lastLies.length > MOST_LIES) this.lastLies.shift();
    return null;
  }
}
