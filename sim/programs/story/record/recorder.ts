/** Records each event of a run of programs: its input, and then the node's calls in order. */
import { EventKind, type AnyMessage, type EventRecord, type World } from '../../../engine/index.ts';
import type { FaultAction, LogEvent, SendRecord } from '../../../engine/index.ts';
import { describeOf, programOn, serverOf, type ShownTick } from '../../cluster/index.ts';
import { briefLog } from '../../../trace/index.ts';
import type { Chunk } from '../connection.ts';
import { Describer } from '../describer.ts';
import { Descriptions } from '../../../report/story/index.ts';
import { NodeLog } from '../logs.ts';
import { Losses } from '../losses.ts';
import { JsonMessages } from '../messages.ts';
import { SqlLines } from '../sql/lines.ts';
import { Timeline, type Instant, type Line } from '../timeline.ts';
import { Traffic } from '../traffic.ts';
import { Calls } from './calls.ts';
import { Files } from './files.ts';
import { Processes } from './processes.ts';
import { States } from './states.ts';

/** What the engine has reported during one event. */
export interface Reported {
  fault: FaultAction | null;
  readonly outputs: (SendRecord | { readonly node: number; readonly tick: ShownTick })[];
  readonly logs: { readonly node: number; readonly log: LogEvent }[];
}

export class Recorder {
  readonly timeline: Timeline;
  readonly describer: Describer;
  readonly traffic: Traffic;
  readonly sql: SqlLines;
  readonly processes: Processes;
  readonly states: States;
  readonly logs: readonly NodeLog[];
  /** For each node, those of each restart. */
  readonly losses: readonly Losses[][];
  /** The file operations that only the log file lists, because a server's step stands for them. */
  readonly saves: Line[] = [];
  private readonly world: World;
  private readonly descriptions = new Descriptions();
  private readonly messages: JsonMessages;
  private readonly files: readonly Files[];
  /** By node: those of the current event. */
  private calls: Calls[] = [];
  /** An event may bring several chunks of a connection. A program handles them one by one. */
  private arriving: AnyMessage[] = [];
  /** By the items of a segment: its last write. */
  private readonly lastWrites = new WeakMap<object, Instant | undefined>();

  constructor(world: World, hasSlowNodes: boolean) {
    const { nodes, nodeIds, clients } = world;
    const timeline = new Timeline([...nodeIds, ...clients.map(({ id }) => id)], hasSlowNodes);
    this.world = world;
    this.timeline = timeline;
    this.messages = new JsonMessages(timeline, world);
    this.describer = new Describer(describeOf(world), this.descriptions);
    this.traffic = new Traffic(timeline, this.describer, world);
    this.sql = new SqlLines(timeline);
    this.processes = new Processes(timeline, world);
    this.states = new States(timeline, world);
    this.files = nodes.map((_, node) => new Files(timeline, node));
    this.logs = nodes.map((_, node) => new NodeLog(timeline, node));
    this.losses = nodes.map(() => []);
  }

  addInput(record: EventRecord, { fault, outputs, logs }: Reported): void {
    const { kind, actor, payload } = record.event;
    this.timeline.beginEvent(record);
    this.messages.arrive(payload, actor);
    if (kind === EventKind.message) {
      const read = outputs.flatMap(
        (one) => ('tick' in one && this.traffic.inputOf(one.tick)) || [],
      );
      this.arriving = [...new Set([...read, payload as AnyMessage])];
      this.arriveNext(actor, outputs);
    }
    for (const { node, log } of logs) {
      if (!/^sql(?:_wait|_result)?$/.test(log.event)) continue;
      this.sql.see(node, log, (client) => this.traffic.find(node, client));
    }
    this.processes.beginEvent(record, fault);
  }

  /** `nodes`: those that the event may have changed. */
  addWork(nodes: readonly number[], { fault, outputs, logs }: Reported): void {
    const { timeline, processes, traffic } = this;
    const stopped = nodes.filter(
      (node) =>
        processes.wasRunning(node) && (!processes.isRunning(node) || processes.hasChanged(node)),
    );
    // An upgrade stops one process and starts the next in the same event.
    for (const node of stopped) if (processes.isRunning(node)) traffic.lose(node);
    for (const node of nodes) if (processes.hasChanged(node)) this.addLosses(node);
    // A program's descriptions of its messages must be known before those are decoded.
    const others = logs.filter(({ log }) => !this.descriptions.read(printedIn(log) ?? ''));
    let began = timeline.endInput();
    this.calls = [];
    for (const output of outputs) {
      const [next] = this.arriving;
      if (next !== undefined && 'tick' in output && isInputOf(next, output.tick)) {
        this.arriveNext(output.node, outputs);
        began = timeline.endInput();
      }
      if ('tick' in output) this.addTick(output.node, output.tick);
      else this.addSend(output, stopped.includes(output.from), fault);
    }
    // A process that has ended does not read the last chunk.
    if (this.arriving.length > 0) this.arriveNext(nodes[0] as number, outputs);
    for (const { node, log } of others) this.addLog(node, log);
    for (const node of nodes) this.addChanges(node, began);
    for (const node of stopped) if (!processes.isRunning(node)) traffic.lose(node);
    processes.endEvent(nodes, fault);
  }

  private arriveNext(node: number, outputs: Reported['outputs']): void {
    const sends = outputs.filter((output) => 'payload' in output);
    this.traffic.arrive(
      this.arriving.shift() as AnyMessage,
      this.processes.wasRunning(node),
      sends,
    );
  }

  private callsOf(node: number): Calls {
    return (this.calls[node] ??= new Calls(this.timeline));
  }

  private addLosses(node: number): void {
    const losses = programOn(this.world.nodes[node])?.losses ?? [];
    if (losses.length > 0) this.losses[node]?.push(new Losses(this.timeline, node, losses));
  }

  private addTick(node: number, tick: ShownTick): void {
    const files = this.files[node] as Files;
    const segments = tick.outputs.acts.filter((act) => act.kind === 'part');
    const calls = this.callsOf(node);
    let operations = 0;
    files.beginTick(tick);
    for (const call of tick.outputs.order) {
      if (call.kind === 'segment') {
        this.lastWrites.set(segments.shift()?.message.items ?? [], calls.lastQueued(call.key));
      }
      if ('path' in call) files.add(call, tick, operations++);
      else calls.add(call);
    }
  }

  private addSend(send: SendRecord, isExiting: boolean, fault: FaultAction | null): void {
    const writes = this.callsOf(send.from).takeWrites(send);
    if (this.messages.send(send, writes[0] as Instant)) return;
    const last = this.lastWrites.get((send.payload as Partial<Chunk>).items ?? []);
    const wasHeld = last !== undefined && last.event < this.timeline.event;
    const dated = wasHeld ? writes.map((write) => ({ ...write, written: last.order })) : writes;
    this.traffic.send(send, dated, isExiting, fault?.kind);
  }

  private addLog(node: number, log: LogEvent): void {
    const { timeline } = this;
    const { failed, behaviour, soughtFile, text } = log.context ?? {};
    const calls = this.callsOf(node);
    if (failed) this.processes.addFault(failed as FaultAction, calls.take('failure'));
    if (typeof soughtFile === 'string') this.losses[node]?.at(-1)?.seek(soughtFile);
    if (typeof text !== 'string') return;
    if (behaviour === 'slow_storage') {
      const more = { ...calls.take('harsh', text), quotes: [text], isMishap: true };
      timeline.add('disk', [node], `${timeline.name(node)} waits: ${text}`, more);
    }
    if (log.event === 'printed') this.addPrint(node, text, briefLog(log)?.context?.['text']);
  }

  private addPrint(node: number, text: string, brief: unknown): void {
    const instant = this.callsOf(node).take('print', text);
    const { ended, life } = programOn(this.world.nodes[node]) ?? {};
    // Servers and Maelstrom's nodes write their whole log to standard error.
    const mayComplain =
      life?.isUserCode === true && !serverOf(life) && this.world.clients.length === 0;
    const isStderr = mayComplain && life.lastTick.stderr.includes(text);
    // An executable prints its own stack trace, which the report shows below the story.
    const stack = ended?.summary === undefined ? '' : `\n${ended.error}\n`;
    this.logs[node]?.keep(text, instant);
    if (typeof brief !== 'string' || this.messages.repeats(brief)) return;
    if (!stack.includes(`\n${brief}\n`)) this.logs[node]?.tell(brief, instant, isStderr);
  }

  private addChanges(node: number, began: Instant): void {
    const state = programOn(this.world.nodes[node]);
    const files = (this.files[node] as Files).endEvent();
    const isStart = this.processes.hasChanged(node);
    const calls = this.callsOf(node);
    const isTold = state !== null && this.states.see(node, { state, isStart, began, calls, files });
    (isTold ? this.saves : this.timeline.lines).push(...files.lines);
  }
}

/** A reset on behalf of a dead process has no items. */
function isInputOf({ items }: Partial<Chunk>, { input }: ShownTick): boolean {
  return input.kind === 'part' && (items ? items === input.part.items : input.part.reset === true);
}

function printedIn({ event, context }: LogEvent): string | null {
  const text = context?.['text'];
  return event === 'printed' && typeof text === 'string' ? text : null;
}
