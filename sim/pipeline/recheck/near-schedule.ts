/**
 * Runs near a schedule. Where a step is not possible, other events happen until it is. No event
 * overtakes one that a search would perform first, so correct code is not accused.
 */
import { isMemberCheck, lastEventOfCheck, sendCommands } from '../../progress/index.ts';
import {
  byAge,
  endingIn,
  eventIdentity,
  EventKind,
  eventStem,
  findPending,
  isEventual,
  mayHappen,
  overdueBefore,
  takeSteps,
  UnderSearch,
  type PendingEvent,
  type PrefixStep,
  type Work,
  type World,
} from '../../engine/index.ts';
import { isProbe } from '../../faults/index.ts';
import { scriptSteps, type Prepared } from '../../scenario/index.ts';
import { Rng } from '../../search/index.ts';
import { punctual, type Failure } from '../../play/index.ts';
import { limitsLateness } from '../../shrink/index.ts';
import { hostsOf } from './anchors.ts';
import type { Regression } from './known.ts';
import type { Player } from './player.ts';
import { Renaming, type Miss, type NewNames } from './renaming.ts';

type Step = Prepared['steps'][number];

/** The most events that are added for one step, and after the last one. */
const [DETOUR, TAIL] = [12, 40];
/** The most events that may be due before a step. */
const MOST_OVERDUE = 1000;
/** How often a run departs from the likeliest choice, in parts per million. */
const NOISE = [20_000, 0, 100_000, 300_000];
/** The most saved commands before a new check, whose repeated values a class may ignore. */
const KEPT_COMMANDS = 3;

/** The attempt that makes the likeliest choice at every step. */
export const CLOSEST_ATTEMPT = 1;

/** Attempt 0 is the scenario with its seed, unless that could leave its fault model. */
export function* nearSchedule(
  known: Regression,
  attempt: number,
  player: Player,
  renaming = new Renaming(),
): Work<Failure | null> {
  const { subject, invariant } = known;
  const seed = attempt % 5 === 4 ? String(attempt) : known.seed;
  if (attempt === 0 && subject.prepare(seed).world.pausable === undefined) {
    const failure = yield* player.play({ subject, seed });
    return failure?.violation.invariant === invariant ? failure : null;
  }
  const isPunctual = limitsLateness(subject) && subject.scenario.slow_nodes !== true;
  const names = renaming.next();
  let misses: readonly Miss[] = [];
  const onFollowed = (guide: Guide): void => {
    misses = guide.misses;
    renaming.note(names, misses);
  };
  const failure = yield* player.play({ subject, seed }, (prepared) => {
    const steps = prepared.steps.map((step) => renamed(step, names));
    return {
      ...(isPunctual ? punctual(prepared) : prepared),
      ...guided({ ...prepared, steps }, invariant, attempt, { seen: renaming.seen, onFollowed }),
    };
  });
  if (attempt === CLOSEST_ATTEMPT) renaming.guessFrom(names, misses);
  return failure;
}

interface Watcher {
  /** Gets the type of every event that is pending at a step. */
  readonly seen: Set<string>;
  /** Called after the last step, unless a violation has ended the run. */
  readonly onFollowed: (guide: Guide) => void;
}

function guided(
  prepared: Prepared,
  invariant: string,
  attempt: number,
  { seen, onFollowed }: Watcher,
): Pick<Prepared, 'prefix' | 'limits'> {
  const { entry, continues, scenario } = prepared;
  const steps =
    continues && isMemberCheck(invariant) ? beforeCheck(prepared.steps, attempt) : prepared.steps;
  const endsWithCheck = steps.length < prepared.steps.length;
  const limits = { ...prepared.limits };
  /** Pauses after each step, and hands out those that name no event. */
  function* follow(world: World): Generator<Step | null, null, void> {
    const guide = new Guide(world, steps, attempt, seen);
    // While events are held back, a lack of progress is not the fault of the nodes.
    const director = new UnderSearch(world.director);
    if (world.config.invariants.some(isEventual)) world.director = director;
    const lastChosen = steps.findLastIndex(({ type }) => type === 'perform');
    for (const [i, step] of steps.entries()) {
      director.isOver = continues && i > lastChosen;
      yield world.violation === null ? guide.take(step) : null;
      // Bounds on progress count from here, as from a fault.
      if (i === lastChosen && world.director === director) world.lastFaultAt = world.now;
    }
    if (world.violation === null) onFollowed(guide);
    world.schedule.releaseHeld(world.now);
    director.isOver = continues;
    // Added timers may have used up the duration, and progress is judged only after the schedule.
    if (world.config.invariants.some((one) => one.id === invariant && isEventual(one)))
      limits.untilUs = world.now + scenario.duration;
    if (!continues && attempt > 1) yield* guide.goOn();
    return null;
  }
  const whole: PrefixStep = (world) => {
    entry.awaitReady?.(world);
    const following = follow(world);
    let next = following.next();
    const step = (): boolean => {
      next = following.next();
      return next.done !== true && next.value === null;
    };
    while (next.done !== true) {
      // Such a step may be a whole run, so it must not share the time limit of one event.
      if (next.value !== null && world.violation === null) {
        scriptSteps([next.value], scenario.duration)[0]?.(world);
      }
      // Supervising each event of a user's code by itself would cost several times the run.
      if (world.protocol.kernel === undefined) takeSteps(world.protocol, step);
      else step();
    }
    if (endsWithCheck) {
      const lastEvent = lastEventOfCheck(world);
      sendCommands(world);
      const isCut = world.counters.events >= lastEvent;
      const isDone = !world.unjudged.includes(invariant) && endingIn(world).length === 0;
      limits.untilUs = world.now + (isCut || isDone ? 0 : scenario.duration);
    }
    return null;
  };
  return { prefix: [whole], limits };
}

/**
 * The steps before the last check of a class's progress. With changed code, its saved commands may
 * miss the leader, and its saved events would hold back all others. But its first events may have
 * caused the stall, so every second attempt keeps those.
 */
function beforeCheck(steps: readonly Step[], attempt: number): readonly Step[] {
  const isCommand = (step: Step): boolean =>
    step.type === 'fault' && step.fault.kind === 'request' && isProbe(step.fault);
  const lastFault = steps.findLastIndex(
    (step) => step.type !== 'perform' && step.type !== 'run' && !isCommand(step),
  );
  const commands = steps.flatMap((step, i) => (i > lastFault && isCommand(step) ? [i] : []));
  const [first] = commands;
  if (first === undefined) return steps;
  const kept = steps.slice(
    0,
    attempt % 2 === 0 ? first : (commands[KEPT_COMMANDS] ?? commands.at(-1)),
  );
  const lastChosen = kept.findLastIndex(({ type }) => type === 'perform');
  return steps.slice(0, Math.max(first, lastChosen + 1));
}

const stemIn = (name: string) => name.replace(/#.*/, '').split(/\s+/, 2).join(' ');
/** The key of a timer may count something. */
const withoutKey = (stem: string) => stem.replace(/\/\d+$/, '');
const typeIn = (stem: string) => withoutKey(stem).split(' ')[1] ?? '';
const isSpontaneous = ({ kind }: PendingEvent) =>
  kind === EventKind.timer || kind === EventKind.clientTimer || kind === EventKind.invoke;

function nameIn(step: Step): string | null {
  if ('event' in step) return step.event;
  const name = step.type === 'fault' && 'message' in step.fault ? step.fault.message : null;
  return typeof name === 'string' ? name : null;
}

function naming(step: Step, name: string): Step {
  if (step.type === 'fault') return { ...step, fault: { ...step.fault, message: name } } as Step;
  return { ...step, event: name } as Step;
}

function renamed(step: Step, names: NewNames): Step {
  const name = nameIn(step);
  if (name === null) return step;
  const type = typeIn(stemIn(name));
  const now = names.get(type);
  if (now === undefined) return step;
  return naming(
    step,
    name.replace(` ${type}`, () => ` ${now}`),
  );
}

/** The events of one stem. */
interface Stem {
  readonly withoutKey: string;
  /** No step has its type, so it may be new in the code. */
  readonly isNew: boolean;
  /** How many of the steps to come name it. */
  ahead: number;
}

class Guide {
  readonly misses: Miss[] = [];
  private readonly seen: Set<string>;
  private readonly world: World;
  private readonly rng: Rng;
  private readonly noisePpm: number;
  private readonly stems = new Map<string, Stem>();
  /** After a fix, hundreds of messages may stay pending, and every step looks at them. */
  private readonly messages = new WeakMap<PendingEvent, Stem>();
  /** The types of events in the schedule. */
  private readonly types: ReadonlySet<string>;
  private readonly prefersNewest: boolean;

  constructor(world: World, steps: readonly Step[], attempt: number, seen: Set<string>) {
    this.world = world;
    this.seen = seen;
    this.rng = new Rng(attempt);
    this.noisePpm = NOISE[attempt % NOISE.length] ?? 0;
    this.prefersNewest = attempt % 3 === 2;
    const named = steps.flatMap((step) => nameIn(step) ?? []).map(stemIn);
    this.types = new Set(named.map(typeIn));
    for (const text of named) this.stemNamed(text).ahead++;
  }

  /** Performs a step that names an event. Returns any other, with its message as it is now. */
  take(step: Step): Step | null {
    const name = nameIn(step);
    if (this.departs()) this.perform(this.any(this.spare()));
    if (name === null) return step;
    const stem = stemIn(name);
    const type = typeIn(stem);
    // The search for the event may use them up.
    const others = this.seen.has(type) ? [] : this.newTypesLike(stem);
    const event = this.reach(name);
    this.stemNamed(stem).ahead--;
    if (event === undefined) this.misses.push({ event: stem, type, others });
    else if (step.type === 'perform') this.perform(event);
    else return naming(step, eventIdentity(this.world, event));
    return null;
  }

  /** The types without a step, among the timers of this node or the messages on this link. */
  private newTypesLike(wanted: string): string[] {
    const hosts = hostsOf(wanted).join();
    const types = this.pending()
      .filter(({ kind, from }) => kind === EventKind.timer || from >= 0)
      .map((event) => this.stemOf(event))
      .filter((stem) => stem.isNew && hostsOf(stem.withoutKey).join() === hosts)
      .map((stem) => typeIn(stem.withoutKey));
    return [...new Set(types)];
  }

  /** The violation may now take a few more events to show. */
  *goOn(): Generator<null, void, void> {
    for (let i = 0; i < TAIL && this.world.violation === null; i++) {
      const all = this.pending();
      const sent = all.filter((event) => !isSpontaneous(event));
      const next = this.rng.below(2) === 0 ? sent.at(-1) : this.any(sent);
      this.perform(next === undefined || this.departs() ? this.any(all) : next);
      yield null;
    }
  }

  private reach(name: string): PendingEvent | undefined {
    const { world } = this;
    const stem = stemIn(name);
    const wanted = withoutKey(stem);
    const source = world.actorIndex.get(hostsOf(stem).at(-1) ?? '');
    for (let added = 0; world.violation === null; added++) {
      const alike = this.pending().filter((event) => this.stemOf(event).withoutKey === wanted);
      if (alike.length > 0 && this.departs()) return this.any(alike);
      const exact = this.prefersNewest && name === stem ? null : findPending(world, name);
      if (alike.length > 0 || added === DETOUR) return exact ?? alike.at(-1);
      const help = this.helpFor(source);
      if (help === undefined) break;
      this.perform(help);
    }
    return undefined;
  }

  /** An event that may make this node do what the schedule waits for. */
  private helpFor(source: number | undefined): PendingEvent | undefined {
    const spare = this.spare();
    const own = spare.filter(({ actor, from }) => actor === source || from === source);
    const isNew = (event: PendingEvent) => this.stemOf(event).isNew;
    const fresh = own.filter((event) => isNew(event) && !isSpontaneous(event));
    if (fresh.length > 0 && !this.departs()) return this.any(fresh);
    const choices = [[], own, own.filter(isSpontaneous), spare.filter(isNew)];
    return this.any(this.any(choices) ?? []);
  }

  private perform(event: PendingEvent | undefined): void {
    const { world } = this;
    if (event === undefined) return;
    for (let i = 0; i < MOST_OVERDUE && world.violation === null; i++) {
      if (i > 0 && !this.pending().includes(event)) return;
      let first: PendingEvent = event;
      for (let due = overdueBefore(world, first); due; due = overdueBefore(world, due)) first = due;
      world.perform(first);
      if (first === event) return;
    }
  }

  /** The pending events, without the messages that later steps may need. */
  private spare(): PendingEvent[] {
    return this.pending().filter((event) => event.from < 0 || this.stemOf(event).ahead === 0);
  }

  private stemOf(event: PendingEvent): Stem {
    const known = this.messages.get(event);
    if (known !== undefined) return known;
    const stem = this.stemNamed(eventStem(this.world, event));
    this.seen.add(typeIn(stem.withoutKey));
    if (event.from >= 0) this.messages.set(event, stem);
    return stem;
  }

  private stemNamed(text: string): Stem {
    const stem = this.stems.get(text) ?? {
      withoutKey: withoutKey(text),
      isNew: !this.types.has(typeIn(text)),
      ahead: 0,
    };
    this.stems.set(text, stem);
    return stem;
  }

  private pending(): PendingEvent[] {
    const all: PendingEvent[] = [];
    this.world.schedule.each((event) => {
      if (event.kind !== EventKind.fault && mayHappen(this.world, event)) all.push(event);
    });
    return all.sort(byAge);
  }

  private departs(): boolean {
    return this.rng.happens(this.noisePpm);
  }

  private any<T>(all: readonly T[]): T | undefined {
    return all.length === 0 ? undefined : all[this.rng.below(all.length)];
  }
}
