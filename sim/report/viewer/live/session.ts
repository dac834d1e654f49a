/**
 * A cluster that runs without end. The session is a schedule that is written as it runs, so its
 * scenario gives the same run. It keeps no events: going back starts from a saved world.
 */
import { eventIdentity, findPending, LONGEST_US, mayHappen } from '../../../engine/index.ts';
import { timed, World, type PrefixStep } from '../../../engine/index.ts';
import type { WrittenStep } from '../../../faults/index.ts';
import type { Catalogue } from '../../../scenario/index.ts';
import { loadScenario, prepare, writeYaml, type Prepared } from '../../../scenario/index.ts';
import { editText } from '../fork/edit.ts';
import { seedOf, type Action, type Moment, type Setup, type TimedAction } from './request.ts';
import { catalogueOf, fieldsOf } from './setup.ts';
import { Watch } from './watch.ts';

/** When there are more saved worlds than this, every second one is discarded. */
const MOST_SAVED = 64;
const MOST_MARKS = 100;
const FILE = 'live.yaml';
/** Half a second, at the speed with which the page begins. */
const LEAD_US = 10_000;

interface Done extends TimedAction {
  readonly written: readonly WrittenStep[];
  readonly steps: readonly PrefixStep[];
}

/** A world, and how many of the actions it has seen. */
interface Saved {
  readonly watch: Watch;
  readonly done: number;
}

export class Session {
  readonly setup: Setup;
  private readonly catalogue: Catalogue;
  private actions: readonly Done[] = [];
  private watch!: Watch; // `restart` sets it.
  private done = 0;
  private saved: Saved[] = [];
  private saveEveryUs = 250_000;
  private endUs = 0;

  /** Throws if the setup is not valid. */
  constructor(setup: Setup, catalogue = catalogueOf(setup.protocol)) {
    this.catalogue = catalogue;
    this.setup = setup;
    this.restart();
  }

  get world(): World {
    return this.watch.world;
  }

  /** Moving forwards through the past performs the actions of the past again. */
  go(toUs: number): void {
    if (toUs < this.world.now) {
      const from = this.saved.findLast(({ watch }) => watch.world.now <= toUs) as Saved;
      [this.watch, this.done] = [from.watch.fork(), from.done];
    }
    for (;;) {
      const next = this.actions[this.done];
      if (next === undefined || next.atUs > toUs) break;
      this.runTo(next.atUs);
      if (this.world.violation !== null) break;
      this.perform(next);
    }
    this.runTo(toUs);
    this.noteEnd();
  }

  /** Goes to just before the first timeout, which in slow motion would be many seconds away. */
  skipFirstWait(): void {
    const waits = this.moment().scene.nodes.flatMap(({ timer }) =>
      timer === null ? [] : [timer.left / timer.rate],
    );
    if (waits.length > 0) this.go(Math.round(Math.min(...waits)) - LEAD_US);
  }

  /** Acts now, and discards the future. Throws if the action is not possible. */
  act(action: Action): void {
    const { world } = this;
    if (world.violation !== null) throw new Error('The run has ended: go back to change it.');
    if ('event' in action) this.checkMessage(action);
    if (action.type === 'expire' && findPending(world, `${action.node} ${action.timer}`) === null) {
      throw new Error(`${action.node} has no timer running.`);
    }
    const before = byzantineIn(this.actions).join();
    const kept = this.actions.slice(0, this.done);
    const byzantine = byzantineIn([...kept, { action }]);
    const written = stepsOf(action, world);
    // A schedule ends with one more step, which would release a held message.
    const steps = this.prepared(byzantine, written).prefix.slice(0, written.length);
    const atUs = world.now;
    this.actions = [...kept, { atUs, action, written, steps }];
    this.saved = this.saved.filter(({ watch, done }) => {
      return watch.world.now <= atUs && done <= kept.length;
    });
    this.endUs = atUs;
    // A scenario names its Byzantine nodes from the start, and they remember what they have seen.
    if (byzantine.join() !== before) this.restart();
    this.go(atUs);
  }

  moment(): Moment {
    const { world, watch, actions, done, endUs } = this;
    return {
      type: 'moment',
      scene: watch.scene(byzantineIn(actions.slice(0, done))),
      nowUs: world.violation === null ? world.now : endUs,
      nextUs: Math.min(world.nextTime(), actions[done]?.atUs ?? Infinity),
      endUs,
      marks: actions.slice(-MOST_MARKS).map(({ atUs }) => atUs),
      past: actions.slice(0, done).map(({ atUs, action }) => ({ atUs, action })),
    };
  }

  /** The session up to the present moment. Throws if it is too long for a scenario. */
  scenario(): string {
    const { violation, now } = this.world;
    if (now >= LONGEST_US) throw new Error('Only the first 2 hours can be saved: go back first.');
    const actions = this.actions.slice(0, this.done);
    const schedule: WrittenStep[] = [];
    // Releasing a message before it is due moves the clock, so the times come from a replay.
    const replay = new Session(this.setup, this.catalogue);
    replay.actions = actions;
    replay.restart();
    const runTo = (toUs: number) => {
      if (toUs > replay.world.now) schedule.push(`run ${toUs - replay.world.now}us`);
      replay.runTo(toUs);
    };
    for (const one of actions) {
      runTo(one.atUs);
      schedule.push(...one.written);
      replay.perform(one);
    }
    const endUs = violation === null ? now : now + 1;
    if (endUs > replay.world.now) schedule.push(`run ${endUs - replay.world.now}us`);
    const expect = violation === null ? 'standstill' : 'violates';
    const fields = fieldsOf(this.setup, byzantineIn(actions), this.catalogue);
    return writeYaml({ ...fields, schedule, after_schedule: 'stop', expect });
  }

  private restart(): void {
    const { world } = this.prepared(byzantineIn(this.actions), []);
    this.watch = new Watch(new World(world, timed));
    this.done = 0;
    this.saved = [{ watch: this.watch.fork(), done: 0 }];
  }

  private prepared(byzantine: readonly string[], schedule: readonly WrittenStep[]): Prepared {
    const { catalogue } = this;
    const text = writeYaml({ ...fieldsOf(this.setup, byzantine, catalogue), schedule });
    const loaded = loadScenario(text, { file: FILE, catalogue });
    if (!loaded.ok) throw new Error(loaded.problems.map(({ message }) => message).join('; '));
    // A history would grow without end, and no lamp reads it.
    return prepare(loaded.scenario, { seed: seedOf(this.setup), catalogue, history: null });
  }

  /** A schedule names a message by its content, and means the oldest of equal ones. */
  private checkMessage({ event, type }: Extract<Action, { event: string }>): void {
    const pending = findPending(this.world, event);
    if (pending === null) throw new Error('That message has arrived, or waits for a paused node.');
    if (type === 'hold' && this.watch.isHeld(pending)) {
      throw new Error('An equal message is already held on this link.');
    }
  }

  private perform({ action, steps }: Done): void {
    const held = action.type === 'hold' ? findPending(this.world, action.event) : null;
    if (held !== null) this.watch.hold(held);
    for (const step of steps) {
      const problem = step(this.world);
      if (problem !== null) throw new Error(problem);
    }
    this.done++;
  }

  /** As a schedule's `run` step, which cannot last no time at all. */
  private runTo(toUs: number): void {
    const { world } = this;
    while (world.violation === null && world.now < toUs) {
      const dueUs = (this.saved.at(-1) as Saved).watch.world.now + this.saveEveryUs;
      const untilUs = Math.min(toUs, Math.max(dueUs, world.now + 1));
      while (world.violation === null && world.nextTime() <= untilUs) {
        world.perform(world.next() as NonNullable<ReturnType<World['next']>>);
      }
      if (world.violation !== null) return;
      world.now = untilUs;
      if (untilUs >= dueUs) this.save();
    }
  }

  private save(): void {
    if (this.saved.push({ watch: this.watch.fork(), done: this.done }) <= MOST_SAVED) return;
    this.saved = this.saved.filter((_, i) => i % 2 === 0);
    this.saveEveryUs *= 2;
  }

  private noteEnd(): void {
    const { violation, now } = this.world;
    this.endUs = violation === null ? Math.max(this.endUs, now) : now + 1;
  }
}

function byzantineIn(actions: readonly Pick<Done, 'action'>[]): string[] {
  const names = actions.flatMap(({ action }) => (action.type === 'byzantine' ? [action.node] : []));
  return [...new Set(names)];
}

/** A partition alone stops only the messages that are sent after it. */
function dropsBetween(sides: readonly (readonly string[])[], world: World): WrittenStep[] {
  const sideOf = (actor: number) => sides.find((side) => side.includes(world.nodeIds[actor] ?? ''));
  const drops: WrittenStep[] = [];
  world.schedule.each((event) => {
    const from = sideOf(event.from);
    const to = sideOf(event.actor);
    const crosses = from !== undefined && to !== undefined && from !== to;
    if (crosses && mayHappen(world, event)) drops.push(`drop ${eventIdentity(world, event)}`);
  });
  return drops;
}

function stepsOf(action: Action, world: World): WrittenStep[] {
  switch (action.type) {
    case 'cut':
      return [editText(action), ...(action.drops ? dropsBetween(action.sides, world) : [])];
    case 'drop':
    case 'duplicate':
    case 'deliver':
    case 'hold':
      return [`${action.type} ${action.event}`];
    case 'expire':
      return [editText(action), `fire ${action.node} ${action.timer}`];
    case 'byzantine':
      return [{ byzantine: action.node, behaviours: ['equivocate'] }];
    default:
      return [editText(action)];
  }
}
