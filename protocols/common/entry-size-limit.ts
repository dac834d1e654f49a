/**
 * Refuses a cluster that is too large for a protocol in which every node writes to every other. The
 * load depends on the clients, the options and the network, so it is measured: the same scenario
 * runs briefly on a small cluster, and its messages are scaled by the number of links.
 */
import { EndlessError, EventKind, MOST_PENDING, timed, World } from '../../sim/engine/index.ts';
import type { AnyMessage, PendingEvent, WorldConfig } from '../../sim/engine/index.ts';
import type { ProtocolEntry, Scenario } from '../../sim/scenario/index.ts';

const TRIAL_NODES = 25;
const TRIAL_EVENTS = 30_000;
/** Smaller clusters are not worth a trial. */
const TRIED_FROM = 150;
/** The error allowed for an estimate. */
const MARGIN = 1.15;
/** The same for an extrapolation over time: random partitions may stop three quarters of a run. */
const TIME_MARGIN = 4;
/** A lower `max_events` asks for the beginning of a run. */
const USUAL_EVENTS = 10_000_000;

type Selector = (message: AnyMessage, options: unknown) => boolean;

/**
 * The `configure` of an entry. `isToAll` selects the messages that are sent over every link, and
 * `eventsEach` is 2 if each has a timer pending beside it.
 */
export function limitedBy(
  isToAll: Selector,
  eventsEach = 1,
): NonNullable<ProtocolEntry['configure']> {
  return (world, scenario) => {
    if (world.nodes < TRIED_FROM || !isPredictable(scenario)) return world;
    return {
      ...world,
      checkSize: () =>
        checkSize(world, scenario, trial(world, scenario.duration, isToAll), eventsEach),
    };
  };
}

/** Scripts and faults may silence most nodes, and a bug may end the run before any limit. */
function isPredictable(scenario: Scenario): boolean {
  const { faults, schedule, mutants, random_faults: random, beyond_tolerance: isBeyond } = scenario;
  return (
    faults.length + schedule.length + mutants.length === 0 && random === undefined && !isBeyond
  );
}

function checkSize(world: WorldConfig, scenario: Scenario, load: Load, eventsEach: number): void {
  const { protocol, max_events: maxEvents } = scenario;
  const { delivered, events } = load;
  const peak = eventsEach * load.peak;
  const growth = linksOf(world.nodes) / linksOf(TRIAL_NODES);
  // Both limits must be passed, so that one wrong estimate refuses no run that could pass.
  const overflows =
    peak * growth >= MARGIN * MOST_PENDING && delivered * growth >= MARGIN * maxEvents;
  const messages = delivered * growth * Math.max(1, events / TRIAL_EVENTS);
  const isSteady =
    scenario.workload &&
    (scenario.workload.limit ?? scenario.workload.updates) === undefined &&
    maxEvents >= USUAL_EVENTS;
  if (!overflows && !(isSteady && messages >= TIME_MARGIN * maxEvents)) return;
  const why = overflows
    ? `${((peak * growth) / 1e6).toFixed(1)} million events would be pending at once, and the ` +
      'simulator holds one million'
    : `${Math.round(messages / 1e6)} million messages would arrive, far beyond max_events`;
  const room = Math.min(MOST_PENDING / peak, maxEvents / events) / MARGIN;
  const largest = Math.max(1, Math.floor(Math.sqrt(room * linksOf(TRIAL_NODES))));
  throw new EndlessError(
    `${protocol} cannot run on ${world.nodes} nodes: every node writes to every other, so about ` +
      `${why}. With this workload, duration and max_events, the largest ` +
      `cluster that reaches a verdict has about ${largest} nodes`,
    'limit',
    { largest },
  );
}

const linksOf = (nodes: number): number => nodes * (nodes - 1);

interface Load {
  /** The most selected messages that were pending at once, and how many arrived. */
  readonly peak: number;
  readonly delivered: number;
  /** All events, extrapolated to the whole duration. */
  readonly events: number;
}

function trial(config: WorldConfig, durationUs: number, isToAll: Selector): Load {
  const world = new World(smaller(config), timed);
  const weightOf = ({ kind, payload }: PendingEvent) =>
    kind === EventKind.message && isToAll(payload as AnyMessage, config.options) ? 1 : 0;
  let [peak, delivered] = [0, 0];
  for (let events = 0; events < TRIAL_EVENTS; events++) {
    const event = world.next();
    if (event === null || world.nextTime() > durationUs || world.violation !== null) {
      return { peak, delivered, events };
    }
    delivered += weightOf(event);
    world.perform(event);
    if (events % TRIAL_NODES !== 0) continue;
    let pending = 0;
    world.schedule.each((one) => {
      pending += weightOf(one);
    });
    peak = Math.max(peak, pending);
  }
  return { peak, delivered, events: (TRIAL_EVENTS * durationUs) / Math.max(1, world.now) };
}

function smaller(config: WorldConfig): WorldConfig {
  const { clients, network, nodes } = config;
  return {
    ...config,
    nodes: TRIAL_NODES,
    clients: clients && { ...clients, workload: clients.workload.fork(), history: null },
    network: { ...network, regions: network.regions?.slice(nodes - TRIAL_NODES) ?? null },
    invariants: [],
    director: null,
    adversary: null,
    maxEvents: undefined,
  };
}
