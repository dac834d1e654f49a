/**
 * Byzantine behaviour in a story: the first forgery of each kind gets a line, and the rest are
 * counted.
 */
import type { FaultAction, LogEvent, World } from '../../engine/index.ts';
import { faultText, byzantineFaultsEnd, isLying, withForgedFields } from '../../faults/index.ts';
import { behaviourOf, type Fault } from '../../faults/index.ts';
import { count, some } from './format.ts';

export class ByzantineLines {
  private readonly sorts = new Set<string>();
  /** For each Byzantine node, how often it misbehaved in each way. */
  private readonly ways = new Map<string, Map<string, number>>();
  /** The logs of the current event, and whether a Byzantine fault was in force before it. */
  private logs: LogEvent[] = [];
  private wasByzantine = false;

  before(world: World): void {
    if (this.logs.length > 0) this.logs = [];
    this.wasByzantine = isLying(world);
  }

  onLog(event: LogEvent): void {
    this.logs.push(event);
  }

  /** Like `faultText`, with a lie's changed fields and the end of the last Byzantine fault. */
  describe(world: World, done: FaultAction): string | null {
    if (done.kind === 'end' && done['what'] === 'byzantine' && !isLying(world)) {
      return this.wasByzantine ? byzantineFaultsEnd : null;
    }
    return faultText(withForgedFields(done, this.logs), world.nodes.length);
  }

  /** Records a fault. Returns true if it is a forgery of a kind that already has a line. */
  isKnown(done: FaultAction): boolean {
    if (done.kind !== 'lie' || 'skipped' in done) return false;
    const lie = done as Extract<Fault, { kind: 'lie' }> & { as?: string };
    const { message, as = '' } = lie;
    const how = behaviourOf(lie);
    const stem = message.replace(/#.*$/, '');
    const sender = /<-(\w+)/.exec(stem)?.[1] ?? '';
    const ways = this.ways.get(sender) ?? new Map<string, number>();
    this.ways.set(sender, ways.set(how, (ways.get(how) ?? 0) + 1));
    const sort = `${stem.includes(' ') ? stem : `${stem} ${as}`} ${how}`;
    if (this.sorts.has(sort)) return true;
    this.sorts.add(sort);
    return false;
  }

  /** `Byzantine node n2 misbehaves 40 times (equivocate 30, replay 10)`, or null. */
  summary(): string | null {
    const parts = [...this.ways].map(([sender, ways]) => {
      const all = [...ways.values()].reduce((sum, times) => sum + times, 0);
      const each = [...ways].map(([how, times]) => `${how} ${times}`).join(', ');
      return `Byzantine node ${sender} misbehaves ${count(all, 'time', 'times')} (${each})`;
    });
    return parts.length === 0 ? null : some(parts);
  }
}
