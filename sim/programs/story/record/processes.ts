/** The lines for starts, exits, faults and late timers. */
import {
  EventKind,
  type EventRecord,
  type FaultAction,
  type World,
} from '../../../engine/index.ts';
import { familyOf, latestFaultText, list, ms, verb } from '../../../faults/index.ts';
import { programOn, type ProgramState } from '../../cluster/index.ts';
import { maelstromServices } from '../../../scenario/index.ts';
import { isRoutineEnd, startsAtOnce } from '../final-state.ts';
import { LARGE } from '../../../report/story/index.ts';
import { startOf, type Start } from '../phases.ts';
import { endText } from '../places.ts';
import { withoutClientBridge } from '../history.ts';
import { isPartitionChange, overlapText } from '../../../report/story/index.ts';
import type { Tally } from '../tally.ts';
import { LATE_US, type Instant, type Line, type Timeline } from '../timeline.ts';

interface Seen {
  /** Identifies the node's process; null: the node is down. */
  readonly process: object | null;
  readonly ended: ProgramState['ended'];
}

const DOWN: Seen = { process: null, ended: null };

const isRunning = ({ process, ended }: Seen = DOWN): boolean => process !== null && ended === null;

export class Processes {
  readonly tally: Tally = { errorExits: [], restarts: [] };
  start: Start | null = null;
  private readonly timeline: Timeline;
  private readonly world: World;
  /** By node, before the current event. */
  private readonly before: Seen[] = [];
  private isStarting: boolean;
  /** The latest fault has hit a node itself, and not its clock, disk or messages. */
  private mayHaveStopped = false;
  private lateTimer: Line | null = null;

  constructor(timeline: Timeline, world: World) {
    this.timeline = timeline;
    this.world = world;
    this.isStarting = world.isStarting;
    const first = world.nodeIds.filter(
      (id, i) => startsAtOnce(programOn(world.nodes[i])) && !maelstromServices.includes(id),
    );
    const names = first.length >= LARGE ? `${first.length} nodes` : list(first);
    timeline.add('process', [], `${names} ${verb(first.length, 'starts', 'start')}`);
  }

  wasRunning(node: number): boolean {
    return isRunning(this.before[node]);
  }
  isRunning(node: number): boolean {
    return isRunning(this.seen(node));
  }
  /** Whether the current event has given the node another process, or has taken it down. */
  hasChanged(node: number): boolean {
    return this.seen(node).process !== this.before[node]?.process;
  }

  beginEvent(record: EventRecord, fault: FaultAction | null): void {
    const { kind, actor, name } = record.event;
    if (kind === EventKind.timer && name === 'restart') this.restart('process', [actor]);
    if (fault !== null && fault['effect'] !== 'fail') this.addFault(fault);
    if (kind === EventKind.timer && name === 'begin' && this.isStarting) {
      this.timeline.add('process', [actor], `${this.timeline.name(actor)} starts`);
    }
    this.lateTimer = this.lateTimerIn(record);
  }

  endEvent(nodes: readonly number[], fault: FaultAction | null): void {
    const { timeline, world, lateTimer } = this;
    for (const node of nodes) {
      this.addExit(node, this.before[node] ?? DOWN, fault);
      this.before[node] = this.seen(node);
    }
    // A timer that does nothing visible is not worth a line, however late it is.
    if (lateTimer !== null && lateTimer === timeline.lines.at(-1)) lateTimer.text = '';
    if (this.isStarting && !world.isStarting && world.now > 0) {
      this.start = startOf(world, timeline.add('process', [], 'all programs are ready'));
    }
    this.isStarting = world.isStarting;
  }

  addFault(fault: FaultAction, instant?: Instant): void {
    const { nodeIds } = this.world;
    const names = Array.isArray(fault['nodes']) ? (fault['nodes'] as string[]) : [];
    const nodes = names.map((name) => nodeIds.indexOf(name));
    const own = latestFaultText(this.world, withoutClientBridge(this.world, fault));
    if (own === null) return;
    const text = (isPartitionChange(fault) && overlapText(this.world, fault)) || own;
    if (fault.kind === 'restart') this.restart('fault', nodes);
    else this.timeline.add('fault', nodes, text, instant);
    this.mayHaveStopped = familyOf(fault.kind) === 'nodes';
  }

  /** When nothing came between them, a stop and the next start share a line. */
  private restart(kind: Line['kind'], nodes: readonly number[]): void {
    const { timeline } = this;
    const { last, now } = timeline;
    const what = verb(nodes.length, 'restarts', 'restart');
    this.tally.restarts.push(...nodes);
    const isStop = kind !== 'fault' || this.mayHaveStopped;
    if (isStop && last?.kind === kind && last.nodes.join() === nodes.join()) {
      last.text += ` and ${what}${now === last.at ? '' : ` ${ms(now - last.at)} later`}`;
    } else timeline.add(kind, nodes, `${list(nodes.map((node) => timeline.name(node)))} ${what}`);
  }

  private seen(node: number): Seen {
    const state = programOn(this.world.nodes[node]);
    if (state === null) return DOWN;
    const { life, ended } = state;
    return { process: life.id, ended: ended && (life.lastTick.crash ?? ended) };
  }

  private lateTimerIn({ at, event }: EventRecord): Line | null {
    const { kind, actor, name } = event;
    if (kind !== EventKind.timer || name !== 'wake' || at - event.at < LATE_US) return null;
    if (programOn(this.world.nodes[actor])?.life.isUserCode !== true) return null;
    const text = `${this.timeline.name(actor)} runs a timer that was due at ${ms(event.at)}`;
    return this.timeline.add('timer', [actor], text, { tag: '', isStale: true, isTrouble: true });
  }

  private addExit(node: number, before: Seen, fault: FaultAction | null): void {
    const { process, ended } = this.seen(node);
    const name = this.timeline.name(node);
    if (isRoutineEnd(programOn(this.world.nodes[node]))) return;
    if (process === null) {
      // The process exited on SIGTERM. A crash or kill already has its fault's line.
      const hasExited = fault === null || fault.kind === 'stop';
      if (hasExited && isRunning(before)) this.timeline.add('process', [node], `${name} exits`);
    } else if (ended !== null && (before.ended === null || process !== before.process)) {
      if (ended.code !== 0) this.tally.errorExits.push(node);
      const how = endText(ended);
      this.timeline.add('process', [node], `${name} ${how}`, { quotes: [how] });
    }
  }
}
