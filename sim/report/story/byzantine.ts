/**
 * Byzantine behaviour in a story: the first forgery of each kind gets a line, and the rest are
 * counted. A passing run of an advised protocol has one line for each behaviour.
 */
import type { FaultAction, LogEvent, World } from '../../engine/index.ts';
import { faultText, byzantineFaultsEnd, isLying, withForgedFields } from '../../faults/index.ts';
import { behaviourOf, list, verb, type Fault } from '../../faults/index.ts';
import { byName, count, some, type DeferredText } from './format.ts';

export class ByzantineLines {
  private readonly sorts = new Set<string>();
  /** For each Byzantine node, how often it misbehaved in each way. */
  private readonly ways = new Map<string, Map<string, number>>();
  /** The logs of the current event, and whether a Byzantine fault was in force before it. */
  private logs: LogEvent[] = [];
  private wasByzantine = false;
  private readonly isAdvised: boolean;
  private readonly linesByKind = new Map<string, number>();

  constructor(isAdvised: boolean) {
    this.isAdvised = isAdvised;
  }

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

  /** The line of any fault. Only a violation needs the details of many lies. */
  line(world: World, done: FaultAction, text: string): DeferredText {
    const kind = this.isAdvised ? kindOf(done, text) : null;
    if (kind === null) return text;
    const place = (this.linesByKind.get(kind) ?? 0) + 1;
    this.linesByKind.set(kind, place);
    return () => {
      if (!this.isFolded(world)) return text;
      const times = this.linesByKind.get(kind) ?? 0;
      if (place !== (done.kind === 'end' ? times : 1)) return null;
      if (done.kind === 'lie') return this.liesText(kind);
      if (done.kind === 'end') return text;
      return times === 1 ? text : `${kind} (${count(times, 'time')} in all)`;
    };
  }

  private isFolded({ violation }: World): boolean {
    return violation === null && this.isAdvised;
  }

  private liesText(how: string): string {
    const liars = [...this.ways].filter(([, ways]) => ways.has(how));
    const times = liars.reduce((sum, [, ways]) => sum + (ways.get(how) ?? 0), 0);
    const names = list(liars.map(([name]) => name).toSorted(byName));
    return `${count(times, 'lie')} by ${names} from now on (${how})`;
  }

  /** `Byzantine node n2 misbehaves 40 times (equivocate 30, replay 10)`, or null. */
  summary(world: World): string | null {
    if (this.isFolded(world)) return null;
    const parts = [...this.ways].map(([sender, ways]) => {
      const all = [...ways.values()].reduce((sum, times) => sum + times, 0);
      const each = [...ways].map(([how, times]) => `${how} ${times}`).join(', ');
      return `Byzantine node ${sender} misbehaves ${count(all, 'time', 'times')} (${each})`;
    });
    return parts.length === 0 ? null : some(parts);
  }
}

/** What the lines of one kind have in common, or null if the fault is not Byzantine. */
function kindOf(done: FaultAction, text: string): string | null {
  if ('skipped' in done) return null;
  switch (done.kind) {
    case 'lie':
      return behaviourOf(done as Extract<Fault, { kind: 'lie' }>);
    case 'byzantine': {
      const names = (done['nodes'] as string[]).toSorted(byName);
      return `${list(names)} ${verb(names.length, 'begins', 'begin')} to lie`;
    }
    case 'amnesia':
    case 'twin':
      return text;
    default:
      return done.kind === 'end' && done['what'] === 'byzantine' ? 'end' : null;
  }
}
