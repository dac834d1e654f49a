/** How a class decides and changes its view, as a few runs without lies show it. */
import type { World } from '../../engine/index.ts';
import { isPart, isSignature, ownName, positionsOf, signatureOf } from '../../faults/index.ts';
import type { Part, Said } from '../../faults/index.ts';
import { decisionsIn } from '../calm.ts';
import { observationOf } from '../observation.ts';
import { stretchOf } from '../run-length.ts';
import type { SearchContext } from '../search-strategy.ts';
import { Dice } from './dice.ts';
import { Driver, planned } from './driver.ts';
import { Stage } from './stage.ts';

export interface Profile {
  /** The types of the messages that lead to a decision without faults, in their order. */
  readonly phases: readonly unknown[];
  /** What all phases have at some depth, such as a height and a round. It tells views apart. */
  readonly placeNames: readonly string[];
  /** The views that the first decision takes, or 0 if there is none. A pipeline needs several. */
  readonly viewsPerDecision: number;
  /** A request alone leads to no decision. */
  readonly proposesFromTimer: boolean;
  /** Without a proposal, the nodes reach another view. */
  readonly changesView: boolean;
  /** They vote on their way there, as for nil. */
  readonly votesToLeave: boolean;
  /** Only timers in the order of time take it from view to view; see `timed-views.ts`. */
  readonly isChain: boolean;
}

type Decision = Pick<Profile, 'phases' | 'placeNames' | 'viewsPerDecision'> & {
  readonly movesView: boolean;
};

/** No script of a search asks for values as high as those of these runs. */
export const VALUES_PER_RUN = 10_000;
const EVENTS_PER_RUN = 800;
/** A leader may wait for a batch of requests, so another follows after this many timers. */
const TIMERS_PER_REQUEST = 16;

/** A profile depends only on its context, so no run depends on an earlier one. */
const profiles = new WeakMap<SearchContext, Profile>();

export function profileOf(context: SearchContext): Profile {
  const profile = profiles.get(context) ?? learn(context);
  profiles.set(context, profile);
  return profile;
}

/** The driver of a run from which the attack learns. */
export function trialDriver(context: SearchContext, number: number): Driver {
  return new Driver(context.copy(number, planned), number, EVENTS_PER_RUN * stretchOf(context));
}

export function trialStage({ scope }: SearchContext, driver: Driver, seed: number): Stage {
  const stage = new Stage(driver, null, scope, [...driver.world.nodes.keys()], new Dice(seed));
  stage.order = 'oldest';
  stage.firstValue = VALUES_PER_RUN;
  return stage;
}

/** The view of a message. */
export function placeIn(message: Part, names: readonly string[]): string {
  return names.map((name) => message[placeField(message, name) ?? name]).join();
}

/**
 * The field of a flat message that has this position. A proposal may have its round only in its
 * block, beside the earlier round of a certificate.
 */
export function placeField(message: Part, name: string): string | undefined {
  const namesakes = positionsOf(message).filter(([field]) => ownName(field) === name);
  return namesakes.toSorted((a, b) => b[1] - a[1])[0]?.[0];
}

function learn(context: SearchContext): Profile {
  const trial = <T>(play: (driver: Driver, stage: Stage) => T, seed = 0): T => {
    const driver = trialDriver(context, 0);
    const stage = trialStage(context, driver, seed);
    return driver.during(() => play(driver, stage));
  };
  const atOnce = trial(decideAtOnce);
  const inTime = atOnce.viewsPerDecision === 0 || atOnce.movesView ? trial(decideInTime) : null;
  const isTimed = inTime !== null && inTime.viewsPerDecision > 0;
  const { movesView, ...decision } = isTimed ? inTime : atOnce;
  const leaving = trial((driver, stage) => leaveInTime(driver, stage, decision.phases));
  const needsTime = (): boolean => ![0, 1].some((seed) => trial(leavesAtOnce, seed));
  const isChain = movesView || (leaving.changesView && (leaving.votesToLeave || needsTime()));
  return {
    ...decision,
    ...leaving,
    proposesFromTimer: isTimed && atOnce.viewsPerDecision === 0,
    isChain: isChain && decision.phases.length > 0,
  };
}

/** A request, and the messages that follow from it. */
export function decideAtOnce(driver: Driver, stage: Stage): Decision {
  const { world, truths } = driver;
  if (stage.leader() < 0) stage.changeLeader();
  // What the nodes send at their start is no phase.
  stage.deliver();
  const [before, view, first] = [decisionsIn(world), latestView(world), truths.length];
  const arrived = new Set<unknown>();
  stage.isOver = () => decisionsIn(world) > before;
  stage.cuts = ({ payload }) => !arrived.add((payload as Part)['type']);
  stage.serve();
  const sent = truths.slice(first).filter(({ message }) => arrived.has(message['type']));
  return decisionOf(sent.filter(isPlaced), stage.isOver(), latestView(world) > view);
}

/** Timers also send heartbeats and wishes for a view, which are no phases. */
function decideInTime(driver: Driver, stage: Stage): Decision {
  const { world, truths } = driver;
  const [before, view] = [decisionsIn(world), latestView(world)];
  stage.isOver = () => decisionsIn(world) > before;
  passTime(driver, stage);
  const stating = truths.filter((one) => isPlaced(one) && hasContent(world, one.message));
  const signed = stating.filter(({ message }) => signatureOf(message) !== undefined);
  const isOfOneNode = ({ by, message }: Said): boolean =>
    stating.every((one) => one.by === by || !isAlike(one.message, message));
  const proposal = stating.find(isOfOneNode);
  if (proposal === undefined) return decisionOf([], stage.isOver(), false);
  const later = stating.slice(stating.indexOf(proposal) + 1);
  const votes = later.filter((one) => signed.length === 0 || signed.includes(one));
  return decisionOf([proposal, ...votes], stage.isOver(), latestView(world) > view);
}

function decisionOf(sent: readonly Said[], isDecided: boolean, movesView: boolean): Decision {
  const messages = sent.map(({ message }) => message);
  const phases = [...new Set(messages.map((message) => message['type']))];
  const names = new Set(positionsOf(messages[0] ?? {}).map(([name]) => ownName(name)));
  const placeNames = [...names].filter((name) => messages.every((one) => placeField(one, name)));
  const places = new Set(messages.map((message) => placeIn(message, placeNames)));
  // Two requests may have two positions in one view.
  const views = movesView ? Math.max(1, places.size) : 1;
  return { phases, placeNames, viewsPerDecision: isDecided ? views : 0, movesView };
}

/** No proposal arrives, and timers fire in the order of time. */
function leaveInTime(
  driver: Driver,
  stage: Stage,
  [proposal, ...votes]: readonly unknown[],
): Pick<Profile, 'changesView' | 'votesToLeave'> {
  const { world, truths } = driver;
  const [leader, view] = [world.nodeIds[stage.leader()], latestView(world)];
  stage.isOver = () => latestView(world) > view;
  stage.cuts = ({ payload }) => (payload as Part)['type'] === proposal;
  passTime(driver, stage);
  const proposer = truths.find(({ message }) => message['type'] === proposal)?.by ?? leader;
  const isVote = ({ by, message }: Said): boolean =>
    by !== proposer && votes.includes(message['type']);
  return { changesView: stage.isOver(), votesToLeave: truths.some(isVote) };
}

/** Whether the timeouts of a script suffice. */
function leavesAtOnce({ world }: Driver, stage: Stage): boolean {
  const view = latestView(world);
  stage.isOver = () => latestView(world) > view;
  stage.changeLeader();
  return stage.isOver();
}

function passTime(driver: Driver, stage: Stage): void {
  for (let timers = 0; !driver.isOver && !stage.isOver(); timers++) {
    if (timers % TIMERS_PER_REQUEST === 0) stage.ask(stage.side);
    stage.deliver();
    // Without timers, only further requests can fill a pipeline.
    const isIdle = !stage.isOver() && !driver.expire(stage.side);
    if (isIdle && timers > TIMERS_PER_REQUEST) return;
    if (isIdle) stage.ask(stage.side);
  }
}

export function latestView(world: World): number {
  return Math.max(...world.nodes.map(({ index }) => observationOf(world, index)?.epoch ?? 0));
}

function isPlaced({ message }: Said): boolean {
  return positionsOf(message).length > 0;
}

/** Whether it says more than its type, its place and its author. */
function hasContent({ nodeIds }: World, message: Part): boolean {
  return Object.entries(message).some(([name, value]) => {
    if (typeof value === 'string') return name !== 'type' && !nodeIds.includes(value);
    return Array.isArray(value) || (isPart(value) && !isSignature(value));
  });
}

function isAlike(one: Part, other: Part): boolean {
  const isInPlace = positionsOf(one).every(([name, value]) => other[name] === value);
  return isInPlace && one['type'] === other['type'];
}
