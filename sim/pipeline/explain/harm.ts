/**
 * `finally` sees harm long after it was done. These experiments call it at earlier moments of a
 * failed run, to find the event after which the story has nothing more to tell.
 */
import {
  setAside,
  aside,
  EventKind,
  eventLabel,
  aliasKeysOf,
  failureKey,
  FINAL_CHECK,
  run,
  timed,
} from '../../engine/index.ts';
import { withoutValues, World, type EventRecord, type Finding } from '../../engine/index.ts';
import type { FaultAction, Violation, WorldConfig } from '../../engine/index.ts';
import { familyOf } from '../../faults/index.ts';
import type { Harm } from '../../report/story/index.ts';
import type { ProtocolEntry } from '../../scenario/index.ts';
import type { Shrunk } from '../../shrink/steps/index.ts';
import type { Failure } from '../../play/index.ts';
import { giveMoreTime } from './more-time.ts';
import { withTimeline } from '../save/as-scenario.ts';

export interface FinallyExamined {
  readonly harm: Harm | null;
  readonly passesWithMoreTime: boolean;
}

/**
 * `alike`: the same assertion fails, with other values. `unknown`: another one fails, or the
 * question has no answer yet, as while a database is down.
 */
type Result = 'passes' | 'same' | 'alike' | 'unknown';

type Check = NonNullable<ProtocolEntry['finalCheck']>;

/** Makes the run to compare with, if there is one. */
type Control = () => Experiments | null;

/**
 * Null for the failure of another check. `asFound` gives the failure before its shrink.
 * `isOver` ends the experiments without a result.
 */
export async function examineFinally(
  { failure, shrunk }: { readonly failure: Failure; readonly shrunk: Shrunk | null },
  asFound: () => Failure = () => failure,
  isOver: () => boolean = () => false,
): Promise<FinallyExamined | null> {
  const { catalogue, scenario } = failure.subject;
  const { violation } = shrunk ?? failure;
  const check = catalogue.protocols.get(scenario.protocol)?.finalCheck;
  if (violation.invariant !== FINAL_CHECK || check === undefined || isOver()) return null;
  const config = configOf(failure);
  if (config === null) return null;
  const experiments = new Experiments(config, violation, check, isOver);
  const withoutFaults = (): Experiments | null => {
    const { timeline } = failure;
    if (timeline === undefined || timeline.faults.length === 0) return null;
    return aside(() => {
      const healthy = configOf({ ...failure, timeline: { ...timeline, faults: [] } });
      return healthy && new Experiments(healthy, violation, check, isOver);
    });
  };
  const harm = await experiments.findHarm(shrunk?.isMinimal === true, withoutFaults);
  if (isOver()) return null;
  // A shrink may have removed the very request that only needed more time.
  const isSlow =
    harm?.isLasting !== true &&
    (await passesLater(configOf(asFound()) ?? config, check).catch(setAside));
  return { harm, passesWithMoreTime: isSlow === true };
}

/** The world of a failure's run, in which nothing is checked. */
function configOf({ subject, seed, timeline }: Failure): WorldConfig | null {
  const written = timeline && withTimeline(subject, seed, timeline);
  return written ? { ...written.prepare(seed).world, invariants: [] } : null;
}

async function passesLater(config: WorldConfig, check: Check): Promise<boolean> {
  const world = new World(config, timed);
  run(world, { untilUs: config.lastsUs ?? 0, maxEvents: Infinity });
  check.wait(world);
  giveMoreTime(world);
  return (await check.call(world)) === null;
}

class Experiments {
  private readonly config: WorldConfig;
  private readonly violation: Violation;
  private readonly check: Check;
  private readonly isOver: () => boolean;
  /** By event: what `finally` says after it, and the time at which it has said so. */
  private readonly probes = new Map<number, { readonly result: Result; readonly at: number }>();
  /** By event: a text that is the same for all steps of its kind. */
  private readonly steps: string[] = [];
  /** By node: the last message that it has received. */
  private readonly inputs: string[] = [];
  private readonly messages: { readonly index: number; readonly label: string }[] = [];
  private lastFault = -1;
  /** The whole run, and after it the wait for recovery if an experiment needs that. */
  private readonly world: World;

  constructor(config: WorldConfig, violation: Violation, check: Check, isOver: () => boolean) {
    this.config = config;
    this.violation = violation;
    this.check = check;
    this.isOver = isOver;
    this.world = new World(this.config, timed, { afterEvent: (_, record) => this.see(record) });
    run(this.world, { untilUs: config.lastsUs ?? 0, maxEvents: violation.event + 1 });
  }

  /** `needsEachFault`: the run passes without any one of its faults. */
  async findHarm(needsEachFault: boolean, withoutFaults: Control): Promise<Harm | null> {
    const end = this.world.eventIndex;
    const isDoneInRun = (await this.resultAfter(end)) === 'same';
    if (!isDoneInRun) this.check.wait(this.world);
    const last = await this.bisect(isDoneInRun ? -1 : end, this.world.eventIndex, ['same']);
    const hasGrown = (await this.resultAfter(last - 1)) === 'alike';
    const first = hasGrown ? await this.bisect(-1, last - 1, ['same', 'alike']) : last;
    const isLasting =
      !(needsEachFault && last < this.lastFault) && (await this.isHarmful(first, withoutFaults));
    const { result, at } = await this.probe(last);
    return result === 'same' ? { first, last, at, isLasting } : null;
  }

  /**
   * A check of progress fails after each step that begins some work, also in a healthy run. So a
   * step has done harm only if `finally` passes after earlier steps of its kind. A shrink often
   * leaves none, and the run without faults then supplies them.
   */
  private async isHarmful(event: number, withoutFaults: Control): Promise<boolean> {
    const step = this.steps[event] ?? '';
    if (this.steps.indexOf(step) < event) return this.passesAfter(step, event);
    const healthy = withoutFaults();
    if (healthy === null) return false;
    // A waiting consumer takes a job in the step that adds it. Its missing messages show the hang.
    const usual = healthy.messagesAfter(healthy.steps.lastIndexOf(step));
    const actual = new Set(this.messagesAfter(event));
    return usual.every((label) => actual.has(label)) && healthy.passesAfter(step, Infinity);
  }

  private messagesAfter(event: number): string[] {
    return this.messages.filter(({ index }) => index > event).map(({ label }) => label);
  }

  /** Samples the steps of one kind that come before the event `end`. False if there is none. */
  private async passesAfter(step: string, end: number): Promise<boolean> {
    const earlier = [...this.steps.keys()].filter((i) => i < end && this.steps[i] === step);
    for (const control of new Set([earlier[0], earlier[earlier.length >> 1], earlier.at(-1)])) {
      if (control === undefined || (await this.resultAfter(control)) !== 'passes') return false;
    }
    return true;
  }

  /** An event with one of these results that follows an event with none. `high` has one. */
  private async bisect(low: number, high: number, results: readonly Result[]): Promise<number> {
    if (high - low <= 1) return high;
    const middle = (low + high) >> 1;
    return results.includes(await this.resultAfter(middle))
      ? this.bisect(low, middle, results)
      : this.bisect(middle, high, results);
  }

  private async resultAfter(event: number): Promise<Result> {
    return (await this.probe(event)).result;
  }

  private async probe(event: number): Promise<{ result: Result; at: number }> {
    const known = this.probes.get(event);
    if (known !== undefined || this.isOver()) return known ?? { result: 'unknown', at: 0 };
    const world = new World(this.config, timed);
    run(world, { untilUs: Infinity, maxEvents: event + 1 });
    const result =
      (await this.check.call(world).then((finding) => this.resultOf(finding), setAside)) ??
      'unknown';
    // The run goes on while an executable answers a query.
    const probed = { result, at: world.now };
    this.probes.set(event, probed);
    return probed;
  }

  private resultOf(finding: Finding | null): Result {
    if (finding === null) return 'passes';
    const all = [finding, ...(finding.others ?? [])];
    if (all.some((one) => wordingOf(one) === wordingOf(this.violation))) return 'same';
    // The first alias names the assertion alone, whatever its values and its cause.
    const wideKey = (one: Finding): string => aliasKeysOf(one)[0] ?? failureKey(one);
    return all.some((one) => wideKey(one) === wideKey(this.violation)) ? 'alike' : 'unknown';
  }

  /** A server may act on a message in a later event, such as the end of a disk write. */
  private see({ index, event }: EventRecord): void {
    const { kind, actor, payload } = event;
    const label = withoutValues(eventLabel(this.world, event));
    if (kind === EventKind.message) {
      this.inputs[actor] = label;
      this.messages.push({ index, label });
    }
    this.steps[index] = `${this.inputs[actor]} ${label}`;
    if (kind === EventKind.fault && familyOf((payload as FaultAction).kind)) this.lastFault = index;
  }
}

const wordingOf = ({ message, facts }: Pick<Finding, 'message' | 'facts'>): string =>
  JSON.stringify([message, ...facts.map(({ text }) => text)]);
