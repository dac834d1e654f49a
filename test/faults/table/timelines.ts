/** Holds the rows for timelines against one column. */
import { EventKind, eventIdentity, type PendingEvent } from '../../../sim/engine/index.ts';
import type { World } from '../../../sim/engine/index.ts';
import { faultKinds, type FaultKind } from '../../../sim/faults/index.ts';
import { setting, type Edit } from '../../../sim/scenario/index.ts';
import type { RunObserver } from '../../../sim/trace/index.ts';
import { isEffect, type Cell, type Effect } from './cell.ts';
import type { ColumnName } from './columns.ts';
import { hitsIn, told, wrongSymptoms } from './judge.ts';
import type { Lab, Result, Run } from './play.ts';
import { timelineRows, type StepRow, type TimelineRow } from './timeline-rows.ts';
import { TICK_MS } from './witnesses/witness.ts';

/** Nothing is in flight at these times: the beats and the write of the last tick have arrived. */
const [IDLE_MS, START_MS] = [260, 560];
const LASTS_MS = 700;
/** A beat that was in flight when its receiver went down is lost too. */
const IN_FLIGHT_MS = 35;
const SEEDS_OF_CHANCE = [1, 2, 3, 4];

export interface Case {
  readonly name: string;
  readonly kind: FaultKind;
  readonly row: TimelineRow;
  readonly cell: Cell;
}

export function casesOf(column: ColumnName): Case[] {
  return Object.entries(timelineRows).flatMap(([kind, rows]) =>
    (Array.isArray(rows) ? (rows as TimelineRow[]) : []).map((row) => ({
      name: [kind, row.variant].filter(Boolean).join(' '),
      kind: kind as FaultKind,
      row,
      cell: row.cells[column],
    })),
  );
}

const isLasting = ({ kind, row }: Case): boolean =>
  faultKinds[kind].ends !== null && row.isInstant !== true;

const ms = (value: number): string => `${value}ms`;

function entryOf({ kind, row }: Case, atMs: number, forMs?: number, value = row.value) {
  return { at: ms(atMs), ...(forMs && { for: ms(forMs) }), [kind]: value, ...row.beside };
}

/** Halfway through the sync that follows a tick. It lasts whole ticks, which keeps their times. */
const crashAfter = (atMs: number) => ({
  at: ms((Math.ceil(atMs / TICK_MS) + 2) * TICK_MS + 10),
  for: ms(TICK_MS - 10),
  crash: 'n2',
});

function play(lab: Lab, one: Case, faults: object[], untilMs: number, seed = 1) {
  const sections = Object.entries(one.row.keys?.(lab.nodes) ?? {});
  const edits = sections.flatMap(([key, value]): Edit[] =>
    typeof value === 'object' ? setting(value, key) : setting({ [key]: value }),
  );
  return lab.run([...edits, ...lab.lasting(untilMs), ...setting({ faults })], seed);
}

/** The time after which nothing may be left of a fault that ends at `endMs`. */
function calmAt(lab: Lab, { row }: Case, endMs: number): number {
  return endMs + lab.column.recoversInMs + (row.delaysByMs ?? 0) + 2 * TICK_MS;
}

const countOf = ({ kind, row }: Case, { counts }: Run): number =>
  counts[row.countsCallsAs ?? kind] ?? 0;

/**
 * Injects the fault twice, and once more for a millisecond in which nothing happens. The summary
 * must count those that a witness has noticed.
 */
export function wrongEffects(lab: Lab, one: Case): string[] {
  const { row, cell } = one;
  const lastsMs = isLasting(one) ? LASTS_MS : undefined;
  const spanMs = Math.ceil(calmAt(lab, one, LASTS_MS) / TICK_MS) * TICK_MS;
  const isOnce = isEffect(cell) && cell.stays?.includes(cell.shows[0] as never) === true;
  const starts = isOnce ? [START_MS] : [START_MS, START_MS + spanMs];
  // A millisecond of drift is less than a witness can measure.
  const hasBlip = isLasting(one) && !row.countsCallsAs && one.kind !== 'clock-drift';
  const faults = [
    ...(hasBlip ? [entryOf(one, IDLE_MS, 1)] : []),
    ...starts.flatMap((atMs) => [
      entryOf(one, atMs, lastsMs),
      ...(row.needsCrash ? [crashAfter(atMs)] : []),
    ]),
  ];
  const endMs = START_MS + starts.length * spanMs;
  const results = (row.isByChance ? SEEDS_OF_CHANCE : [1]).map((seed) =>
    play(lab, one, faults, endMs, seed),
  );
  const result = joined(results);
  const countIn = (run: Run): number => countOf(one, run);
  const wrong = wrongSymptoms(result, { cell, countIn, isAnywhere: row.isAnywhere });
  if (result === null || !isEffect(cell)) return wrong;
  for (const { noticed } of row.isOnOneLink ? result.runs : []) {
    // On TCP, the other direction carries the handshake and the response.
    const other = noticed.find(({ nodes }) => nodes.join() !== 'n2,n1');
    const isResponse = lab.column.recoversInMs > 0 && other?.nodes.join() === 'n1,n2';
    if (other !== undefined && !isResponse) wrong.push(`it strays: ${told(other)}`);
  }
  const limits = [IDLE_MS, ...starts, endMs].map((atMs) => atMs - IN_FLIGHT_MS - TICK_MS);
  for (const run of result.runs) {
    const noticed = row.countsCallsAs
      ? hitsIn(run, cell).length
      : limits.filter((from, i) => hitsIn(run, cell, from, limits[i + 1] ?? from).length).length;
    if (noticed + Number(row.showsFromSecond ?? false) !== countIn(run))
      wrong.push(`${countIn(run)} counted, but ${noticed} noticed`);
  }
  return wrong;
}

/** A gap counts only if every seed has it, as in a search. */
function joined(results: readonly (Result | null)[]): Result | null {
  const all = results.filter((result) => result !== null);
  const [first] = all;
  if (first === undefined) return null;
  const isInAll = (code: string) => all.every(({ gaps }) => gaps.some((one) => one.code === code));
  return {
    runs: all.flatMap(({ runs }) => runs),
    gaps: first.gaps.filter(({ code }) => isInAll(code)),
  };
}

interface Ending {
  readonly forMs?: number;
  /** The entry that ends it. */
  readonly entry?: object;
}

/** Every way in which the fault can end. */
function endingsOf({ kind }: Case): Record<string, Ending> {
  const { family, endedBy } = faultKinds[kind] as { family: string; endedBy?: string | null };
  return {
    for: { forMs: LASTS_MS },
    [`heal: ${family}`]: { entry: { heal: family } },
    'heal: all before the end of `for`': { forMs: 3 * LASTS_MS, entry: { heal: 'all' } },
    ...(endedBy && { [endedBy]: { entry: { [endedBy]: 'n2' } } }),
  };
}

/** The symptoms begin with the fault, last as long as it does, and stop when it ends. */
export function wrongEndings(lab: Lab, one: Case, most = Infinity): string[] {
  const { cell, row } = one;
  if (!isEffect(cell) || !isLasting(one)) return [];
  const endMs = START_MS + LASTS_MS;
  const endings = Object.entries(endingsOf(one)).slice(0, most);
  return endings.flatMap(([ending, { forMs, entry }]) => {
    const faults = [
      entryOf(one, START_MS, forMs),
      ...(entry ? [{ at: ms(endMs), ...entry }] : []),
      ...(row.needsCrash ? [crashAfter(endMs)] : []),
    ];
    const result = play(lab, one, faults, calmAt(lab, one, endMs) + 3 * TICK_MS);
    if (result === null) return `${ending}: it is refused`;
    const [run] = result.runs as [Run];
    if (row.needsCrash) return hitsIn(run, cell).map((hit) => `${ending}: then ${told(hit)}`);
    const countIn = () => countOf(one, run);
    const wrong = wrongSymptoms(result, { cell, countIn, isAnywhere: row.isAnywhere });
    return [...wrong, ...outliving(lab, one, cell, run, endMs)].map((text) => `${ending}: ${text}`);
  });
}

function outliving(lab: Lab, one: Case, cell: Effect, run: Run, endMs: number): string[] {
  const { recoversInMs, latestBeatMs, latestSyncMs } = lab.column;
  const { kind, row } = one;
  const showsAtNextTick = faultKinds[kind].family === 'nodes' || kind === 'clock-drift';
  // On a `fifo` link, later beats wait behind a delayed one.
  const queuedMs = lab.column.isFifo || recoversInMs > 0 ? (row.delaysByMs ?? 0) : 0;
  const lastCauseMs = endMs + recoversInMs + queuedMs + (showsAtNextTick ? TICK_MS : 1);
  const lastEffectMs = lastCauseMs + (row.delaysByMs ?? 0) + latestBeatMs + latestSyncMs;
  const noticed = run.noticed.filter(({ symptom }) => !cell.stays?.includes(symptom));
  const early = noticed.find(({ atMs }) => atMs < START_MS - TICK_MS);
  const late = noticed.find(
    ({ atMs, untilMs = 0 }) => atMs > lastCauseMs || untilMs > lastEffectMs,
  );
  return [
    ...(early ? [`before it: ${told(early)}`] : []),
    ...(late ? [`after it: ${told(late)}, until ${late.untilMs} ms`] : []),
  ];
}

/**
 * A short fault begins and ends within a long one. The long one must show as it does alone, from
 * when the short one is over to its own end.
 */
export function wrongOverlap(lab: Lab, long: Case, short: Case, value = short.row.value): string[] {
  const { cell } = long;
  if (!isEffect(cell)) return [];
  const lastsMs = 2 * LASTS_MS;
  const [afterMs, endMs] = [START_MS + LASTS_MS, START_MS + lastsMs];
  const alone = [
    entryOf(long, START_MS, lastsMs),
    ...(long.row.needsCrash ? [crashAfter(afterMs)] : []),
  ];
  const faults = [...alone, entryOf(short, START_MS + TICK_MS, 2 * TICK_MS, value)];
  const result = play(lab, long, faults, calmAt(lab, long, endMs));
  if (result === null) return ['it is refused'];
  const [run] = result.runs as [Run];
  const isDown = cell.shows.includes('restart') || cell.may.includes('restart');
  const lasting = isDown && !long.row.needsCrash ? { ...cell, shows: ['silent'] as const } : cell;
  // A write or a connection that is held shows by how long it waits.
  const isShown = hitsIn(run, lasting).some(({ atMs, untilMs = atMs }) => untilMs >= afterMs);
  return isShown || long.row.isByChance ? [] : [`${lasting.shows[0]} ends with the short one`];
}

/** Faults that cut or delay every message of their links, and faults that must not undo that. */
const STRONG = ['partition', 'loss total', 'delay'];
const WEAK = ['duplicate', 'reorder', 'replay-old', 'stall'];

export function pairsOf(column: ColumnName): [strong: Case, weak: Case][] {
  const named = (names: string[]) => casesOf(column).filter(({ name }) => names.includes(name));
  return named(STRONG).flatMap((strong) => named(WEAK).map((weak): [Case, Case] => [strong, weak]));
}

/** Whichever begins first, the strong fault hits every beat that it hits alone. */
export function wrongPair(lab: Lab, strong: Case, weak: Case): string[] {
  const hitsWith = (others: object[]): string[] => {
    const faults = [entryOf(strong, START_MS, LASTS_MS), ...others];
    const { runs } = play(lab, strong, faults, calmAt(lab, strong, START_MS + LASTS_MS)) as Result;
    return hitsIn(runs[0] as Run, strong.cell as Effect).map(told);
  };
  const alone = hitsWith([]);
  return [START_MS - 1, START_MS + 1].flatMap((atMs) => {
    const together = hitsWith([entryOf(weak, atMs, LASTS_MS / 2)]);
    const spared = alone.find((hit) => !together.includes(hit));
    return spared === undefined ? [] : `beside ${weak.name} at ${atMs} ms, it lacks ${spared}`;
  });
}

/** Whether the short fault leaves the long one in force. The end of a process uses some up. */
export function mayOverlap(long: Case, short: Case): boolean {
  const endsProcess = isEffect(short.cell) && short.cell.may.includes('restart');
  if (endsProcess && (long.kind === 'pause' || long.row.needsCrash)) return false;
  return isLasting(long) && isLasting(short) && (long === short || short.row.keys === undefined);
}

export function stepRows(): [kind: string, row: StepRow][] {
  return Object.entries(timelineRows).flatMap(([kind, row]) =>
    typeof row === 'object' && 'step' in row ? [[kind, row] as [string, StepRow]] : [],
  );
}

/** Injects a step at the first beat that n2 sends after `START_MS`. */
export function wrongStep(lab: Lab, kind: string, row: StepRow, cell: Cell): string[] {
  let isDone = false;
  const injector: RunObserver = {
    afterEvent(view) {
      const world = view as World;
      const beat = isDone || world.now < world.readyAt + 1000 * START_MS ? null : beatOf(world);
      if (beat === null) return;
      isDone = true;
      const timers = [...world.own(beat.from).timers.values()];
      const timer = timers.find(({ armed }) => armed)?.name ?? '';
      // It has to come before the other events of this moment.
      world.scheduleFault(world.now - 1, row.step(eventIdentity(world, beat), timer));
    },
  };
  const result = lab.run(lab.lasting(2 * START_MS), 1, [injector]) as Result;
  const [run] = result.runs as [Run];
  const count = run.counts[kind] ?? 0;
  const hits = isEffect(cell) ? hitsIn(run, cell) : [];
  const noticed = hits.filter(({ nodes }) => !row.staysDown || nodes[0] === 'n2').length;
  // No scenario names this step, so there is no gap.
  const wrong = wrongSymptoms(result, { cell, countIn: () => count }).filter(
    (text) => text !== 'it has no gap',
  );
  return count === noticed ? wrong : [...wrong, `${count} counted, but ${noticed} noticed`];
}

function beatOf(world: World): PendingEvent | null {
  const [from, to] = [world.actorIndex.get('n2'), world.actorIndex.get('n1')];
  let beat: PendingEvent | null = null;
  world.schedule.each((event) => {
    if (event.kind === EventKind.message && event.from === from && event.actor === to) beat = event;
  });
  return beat;
}
