/** The story of a run of ordinary programs: `record/` collects lines, `moments.ts` chooses. */
import { FINAL_CHECK, waitsForProgress, type World } from '../../engine/index.ts';
import type { EventRecord, FaultAction, LogEvent, SendRecord } from '../../engine/index.ts';
import { launchesOf, programOn, programStates } from '../cluster/index.ts';
import { waitForRecovery, type HostLaunch, type ShownTick } from '../cluster/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import type { RunObserver, StoryLine } from '../../trace/index.ts';
import type { Appendix, FullStory } from '../../report/story/index.ts';
import type { Connection } from './connection.ts';
import { addEditLines } from './edits.ts';
import { finalState, stalls } from './final-state.ts';
import { joinBroadcasts } from './fold.ts';
import { Held } from './held/index.ts';
import { conflictOf } from './history.ts';
import { Issuers } from './issuers.ts';
import { momentsOfFailure, momentsOfPass, PAGE, type Run } from './moments.ts';
import { addOperationLines } from './operation-lines.ts';
import { placeMessages } from './order.ts';
import { waitTexts } from './places.ts';
import { Recorder, type Reported } from './record/recorder.ts';
import { linkRequests } from './requests.ts';
import { settingsTexts } from './settings.ts';
import { tallyLines } from './tally.ts';
import { Teller, type Harm } from '../../report/story/index.ts';
import type { Line } from './timeline.ts';
import { transcriptOf } from './transcript.ts';
import { markWrites } from './writes.ts';

type Connections = ReadonlyMap<string, Connection>;

const nothingReported = (): Reported => ({ fault: null, outputs: [], logs: [] });

export class ProgramStory extends Teller implements RunObserver {
  private harm: Harm | null = null;
  private world!: World;
  private recorder!: Recorder;
  private readonly issuers = new Issuers();
  private readonly held = new Held();
  private programs: string[] = [];
  private settings: string[] = [];
  private launches: HostLaunch[] = [];
  /** Programs start before `begin` is called. */
  private reported = nothingReported();
  private readonly hasSlowNodes: boolean;
  private readonly scenario: Partial<Scenario>;

  constructor(scenario: Partial<Scenario> = {}) {
    super();
    this.scenario = scenario;
    this.hasSlowNodes = scenario.slow_nodes === true;
  }

  begin(world: World): void {
    this.world = world;
    this.recorder = new Recorder(world, this.hasSlowNodes);
    this.programs = programStates(world).map(({ program }) => program);
    this.settings = settingsTexts(world);
    this.launches = launchesOf(world, this.scenario);
    this.record(-1);
  }

  onTick(node: number, tick: object): void {
    this.reported.outputs.push({ node, tick: tick as ShownTick });
  }
  onLog(node: number, log: LogEvent): void {
    this.reported.logs.push({ node, log });
  }
  onSend(send: SendRecord): void {
    this.reported.outputs.push(send);
    this.held.send(send);
  }
  onFault(done: FaultAction): void {
    this.reported.fault = done;
  }

  afterEvent(_world: unknown, record: EventRecord): void {
    this.recorder.addInput(record, this.reported);
    this.record(record.event.actor);
  }

  /** After a run that `finally` has failed. It plays the wait, unless the story ends before it. */
  seeFinally(harm: Harm | null): void {
    const { world } = this;
    const { violation } = world;
    if (violation?.invariant !== FINAL_CHECK) return;
    this.harm = harm;
    if (harm?.isLasting !== true || harm.last > violation.event) waitForRecovery(world);
    world.violation = violation;
  }

  protected tell(): FullStory {
    const { world, programs, harm } = this;
    const { timeline, traffic, sql, states, processes, logs, losses, describer } = this.recorder;
    const { violation, nodeIds, now } = world;
    const isFinal = violation?.invariant === FINAL_CHECK;
    const waits = isFinal
      ? harm?.isLasting !== true
      : violation !== null && waitsForProgress(world, violation.invariant);
    timeline.now = now;
    for (const ofRestart of losses.flat()) ofRestart.write();
    addOperationLines(world, timeline, conflictOf(world));
    addEditLines(world, timeline);
    const flooded = logs.reduce((sum, log) => sum + log.finish(), 0);
    placeMessages(this.loggedLines());
    const connections = traffic.write(waits);
    sql.write(connections.values());
    if (violation?.invariant.startsWith('always/') === true) states.complete();
    if (violation !== null) {
      this.linkRequests(connections);
      markWrites(connections.values(), programs);
    }
    const datagrams = [...traffic.datagrams.values()];
    const place = (lines: Iterable<Line>) => this.issuers.write(connections, datagrams, [...lines]);
    const { packages } = this.issuers;
    const run: Run = {
      world,
      timeline,
      programs,
      place,
      packages,
      lines: joinBroadcasts(timeline),
    };
    const details = [...describer.problems, ...states.engines.values(), ...this.settings];
    if (!this.hasSlowNodes) details.push(...stalls(world));
    const story = (moments: StoryLine[], ...more: string[]): FullStory => {
      const ending = { at: now, text: finalState(world), details: [...details, ...more] };
      return { moments, ending, nodeIds, appendix: this.appendix() };
    };
    if (violation === null) {
      const { moments, notes } = momentsOfPass(run, flooded);
      const exchanges = [...connections.values()].flatMap((connection) => connection.exchanges);
      // The tally counts connections, which Maelstrom's nodes do not have.
      const tally = tallyLines(
        world.clients.length > 0 ? [] : programs,
        exchanges,
        processes.tally,
      );
      return story(moments, ...tally, ...notes);
    }
    const held = this.held.find(world, connections, sql, waits);
    place(held.lines);
    details.push(...waitTexts(world, connections, waits), ...held.texts());
    const { moments, notes } = momentsOfFailure(run, {
      violation,
      sources: states.sources,
      harm,
      waits,
      flooded,
      held: held.lines,
      start: processes.start,
      // The final state and the note on omitted lines have one line each.
      room: PAGE - 2 - details.length,
    });
    return story(moments, ...notes);
  }

  /** The lines of the log file, which has each print as it was made. */
  private loggedLines(): Line[] {
    const { timeline, saves, logs } = this.recorder;
    const others = timeline.lines.filter(({ kind }) => kind !== 'log');
    return [...others, ...saves, ...logs.flatMap((log) => log.printed())];
  }

  private appendix(): Appendix {
    const { recorder, launches, programs } = this;
    const lines = this.loggedLines().filter(({ kind, text }) => kind === 'log' || text !== '');
    return { launches, transcript: transcriptOf(lines, recorder.timeline, programs) };
  }

  private linkRequests(connections: Connections): void {
    linkRequests(connections.values(), {
      isUserCode: (node) => this.issuers.knows(node),
      taskOf: (call) => this.issuers.taskOf(call, connections),
      name: (node) => this.recorder.timeline.name(node),
    });
  }

  /** Records what the event has done. `actor`: the node that it happened to; -1 for a fault. */
  private record(actor: number): void {
    const { world, recorder } = this;
    const nodes = [...world.nodes.keys()].filter((node) => actor < 0 || node === actor);
    recorder.addWork(nodes, this.reported);
    this.reported = nothingReported();
    for (const node of nodes) {
      const state = programOn(world.nodes[node]);
      if (state === null) continue;
      this.issuers.see(node, state, recorder.timeline.event);
      this.held.see(node, state);
      this.integers.see(state.life.lastTick.said);
    }
  }
}
