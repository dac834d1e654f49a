/** Counts what happened in a run. Tallies of many runs add up, across threads and machines. */
import type { FaultAction, TallyGroup, TallyKey, TallyName, World } from '../engine/index.ts';
import { familyOf, isArming, isMiss, isUnreached } from '../faults/index.ts';
import { recorderOf } from '../history/index.ts';
import { entryIn, faultOf, nodeKindOf, requiredId, type WithNodes } from '../scenario/index.ts';
import { availabilityMarks } from './availability.ts';
import { protocolMarks } from './protocol-facts.ts';

export type Tally = { [Name in TallyName]?: number } & Record<`${TallyGroup} ${string}`, number>;

export function addTally(sum: Tally, part: Readonly<Record<string, number>>): void {
  for (const [name, n] of Object.entries(part)) add(sum, name as TallyKey, n);
}

function add(tally: Tally, name: TallyKey, n = 1): void {
  tally[name] = (tally[name] ?? 0) + n;
}

/** Returns the counts named `word NAME`, keyed by NAME, the largest first. */
export function countsOf(
  tally: Readonly<Tally>,
  word:
    | TallyGroup
    | 'coded exit'
    | 'coded list'
    | 'coded misread'
    | `coded doubt ${string}`
    | `lacks ${string}`,
): Record<string, number> {
  const found = Object.entries(tally).filter(([name, n]) => n > 0 && name.startsWith(`${word} `));
  const sorted = found.toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1));
  return Object.fromEntries(sorted.map(([name, n]) => [name.slice(word.length + 1), n]));
}

const LIES = new Set(['byzantine', 'lie', 'amnesia', 'twin']);

/** Adds a run that has ended. A search calls this for every run, so it has to stay cheap. */
export function tallyRun(of: WithNodes, world: World, tally: Tally = {}): Tally {
  const { scenario } = of;
  add(tally, 'runs');
  add(tally, 'us', world.now);
  if (world.counters.events >= scenario.max_events) add(tally, 'cut');
  const { ignored, refusedBy, hasRefusedLoss } = world.usage;
  if (ignored !== null) add(tally, `lacks verdict ${ignored}`);
  if (refusedBy !== null) add(tally, `lacks allowance ${refusedBy}`);
  if (hasRefusedLoss === true) add(tally, 'lacks allowance losses');
  for (const mark of knownMarks(world)) add(tally, mark);
  const struck: FaultAction[] = [];
  for (let link = world.struck; link !== null; link = link.before) {
    const { action, done } = link;
    const hasHit = !isMiss(done) && !isUnreached(world, done);
    if (hasHit || familyOf(action.kind) === null) struck.push(action);
    else if (scenario.faults.length > 0) add(tally, `missed ${action.kind}`);
  }
  for (const one of struck) if (!isArming(one)) add(tally, `fault ${one.kind}`);
  const hasByzantineNodes = world.correctNodes.length < world.nodes.length;
  if (hasByzantineNodes && struck.some(({ kind }) => LIES.has(kind))) add(tally, 'lied');
  scenario.faults.forEach((entry, i) => {
    const fault = faultOf(entry);
    const place = struck.findIndex((action) => isSame(fault, action));
    if (place < 0) return;
    // Two equal entries need two injected faults.
    struck.splice(place, 1);
    add(tally, `entry ${i}`);
  });
  for (const [name, n] of nodeKindOf(of).tally?.(world, scenario) ?? []) add(tally, name, n);
  const { ok = 0, fail = 0, info = 0 } = recorderOf(world)?.outcomes() ?? {};
  add(tally, 'operation ok', ok);
  add(tally, 'operation failed', fail);
  add(tally, 'operation unknown', info);
  const required = scenario.programs === undefined ? requiredId(scenario, entryIn(of)) : null;
  if (required !== null) {
    const watcher = world.watchers.find(({ id }) => id === required);
    if (watcher === undefined || watcher.monitor.judged === false) add(tally, 'lacks requirement');
  }
  const onDemand = world.config.invariants.filter((one) => one.isOnDemand).map(({ id }) => id);
  for (const id of world.unjudged) if (!onDemand.includes(id)) add(tally, `open ${id}`);
  if (nodeKindOf(of).runsPrograms !== true) {
    for (const mark of availabilityMarks(scenario, world)) add(tally, mark);
    for (const mark of protocolMarks(scenario, world)) add(tally, mark);
  }
  for (const { monitor } of world.watchers) {
    if (monitor.tallied !== undefined)
      for (const mark of monitor.tallied(world)) add(tally, mark as TallyKey);
  }
  return tally;
}

function knownMarks({ known, violation }: World): TallyKey[] {
  if (known === undefined) return [];
  const marks = known.entries.map((index): TallyKey => `coded known ${index}`);
  for (const { entry, about, name, isNewKey } of Object.values(known.doubts ?? {}).flat()) {
    marks.push(`coded doubt ${entry} ${isNewKey ? 'key' : about} ${name}`);
  }
  if (!known.isEarly || violation?.isKnown !== true) return marks;
  return [...marks, `coded known ending ${known.ending}`, 'coded known endings'];
}

/** The timeline adds `forUs` to a fault, and may shorten its grace. */
function isSame(declared: FaultAction, action: FaultAction): boolean {
  const text = (fault: object) => JSON.stringify({ ...fault, forUs: 0, graceUs: 0 }, inOrder);
  return declared.kind === action.kind && text(declared) === text(action);
}

function inOrder(key: string, value: object): unknown {
  return key === '' ? Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)) : value;
}
