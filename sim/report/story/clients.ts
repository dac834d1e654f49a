/** What the workload's clients got: a total, and a table with a row from each fault to the next. */
import type { Completion, NodeRuntime, World } from '../../engine/index.ts';
import { activePartitions, ms, verb } from '../../faults/index.ts';
import type { ByzantinePeriod } from './byzantine.ts';
import type { Decided } from './entries.ts';
import { count } from './format.ts';
import {
  Operations,
  lengthOf,
  longestGap,
  perSecond,
  serviceIn,
  totalService,
} from '../../trace/metrics/index.ts';
import type { Period, Service } from '../../trace/metrics/index.ts';
import { groupBy } from './group-by.ts';

/** With more periods, those with the same faults share a row. */
const MOST_ROWS = 7;
/** With more sets of faults, all periods with a fault share a row. */
const MOST_GROUPS = 4;
/** Fewer operations give no rate. */
const LEAST_CONFIRMED = 5;
/** A row shows whole milliseconds. */
const SHORTEST_US = 1000;
const MOST_NAMES = 3;
const NOTABLY_LONGER = 1.1;
const CHANGING = 'changing faults';

interface Phase extends Period {
  /** The faults in force, as the table names them. */
  readonly faults: readonly string[];
}

type Row = Phase & Service;

export class Clients {
  readonly operations = new Operations();
  /** The faults in force from each time on, without lies. */
  private readonly changes = new Map<number, readonly string[]>([[0, []]]);
  /** The ids of requests with an unknown outcome, and of decided ones that are not confirmed. */
  private readonly unknown: string[] = [];
  private readonly decided = new Set<string>();

  onDecided(ranges: readonly Decided[]): void {
    for (const { requests } of ranges) for (const id of requests ?? []) this.decided.add(id);
  }

  onOutcome(world: World, client: number, id: string, completion: Completion): void {
    if (completion.type === 'info') this.unknown.push(id);
    else this.decided.delete(id);
    this.operations.onOutcome(world, client, completion);
  }

  afterFault(world: World): void {
    if (world.clients.length > 0) this.changes.set(world.now, faultsInForce(world));
  }

  /** The table comes with a total only if some operation has ended without a confirmation. */
  overview(world: World, lyingPeriods: readonly ByzantinePeriod[]): (string | null)[] {
    const table = this.table(world, lyingPeriods);
    const { fail, info } = this.operations.outcomes;
    return table.length > 0 && fail + info === 0 ? table : [this.total(), ...table];
  }

  /** `160 operations confirmed to clients, 2 still pending`; null if no client has begun one. */
  total(): string | null {
    const { ok, fail, info, open } = this.operations.outcomes;
    if (ok + fail + info + open === 0) return null;
    const parts = [`${count(ok, 'operation')} confirmed to clients`];
    if (fail > 0) parts.push(`${fail} refused`);
    const committed = this.unknown.filter((id) => this.decided.has(id)).length;
    const fate = committed === 0 ? '' : ` (${committed} of them committed)`;
    if (info > 0) parts.push(`${info} with an unknown outcome${fate}`);
    if (open > 0) parts.push(`${open} still pending`);
    return parts.join(', ');
  }

  /** The table ends with the workload, so that idle clients do not look like an outage. */
  private table(world: World, lyingPeriods: readonly ByzantinePeriod[]): string[] {
    const { outcomes, confirmed, lastOutcomeUs } = this.operations;
    const confirmedAt = confirmed.map(({ endedUs }) => endedUs);
    const endUs = outcomes.open > 0 ? world.now : lastOutcomeUs;
    if (endUs === 0 || outcomes.ok < LEAST_CONFIRMED) return [];
    const rows = joinEmpty(serviceIn(this.phases(endUs, lyingPeriods), confirmedAt));
    const head = ['clients', 'confirmed', 'per s', 'longest gap', ''];
    const table = aligned([head, ...grouped(rows).map(cellsOf)]);
    // A gap that spans several rows is longer than any of them shows.
    const gap = longestGap(confirmedAt, { fromUs: 0, toUs: endUs });
    if (lengthOf(gap) <= NOTABLY_LONGER * totalService(rows).longestGapUs) return table;
    return [...table, `longest gap in all: ${ms(lengthOf(gap))} (${periodText(gap)})`];
  }

  private phases(endUs: number, lyingPeriods: readonly ByzantinePeriod[]): Phase[] {
    const times = [
      ...this.changes.keys(),
      ...lyingPeriods.flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
    ];
    const starts: Omit<Phase, 'toUs'>[] = [];
    let others: readonly string[] = [];
    for (const at of times
      .filter((time) => time === 0 || time <= endUs - SHORTEST_US)
      .toSorted((a, b) => a - b)) {
      others = this.changes.get(at) ?? others;
      const lying = lyingPeriods.filter(({ fromUs, toUs }) => fromUs <= at && at < toUs);
      const faults = [...named(lying, verb(lying.length, 'lies', 'lie')), ...others];
      // Faults that follow each other at once begin one period.
      const isAtOnce = at - (starts.at(-1)?.fromUs ?? -Infinity) < SHORTEST_US;
      const fromUs = (isAtOnce ? starts.pop()?.fromUs : undefined) ?? at;
      if (faults.join() !== starts.at(-1)?.faults.join()) starts.push({ fromUs, faults });
    }
    return starts.map((start, i) => ({ ...start, toUs: starts[i + 1]?.fromUs ?? endUs }));
  }
}

function faultsInForce(world: World): string[] {
  const { nodes, network, now } = world;
  const partitions = activePartitions(world).length;
  const stopped = (word: string): string[] =>
    named(
      nodes.filter(({ status }) => status === word),
      word,
    );
  const hasDrift = nodes.some(({ clock }) => clock.driftPpm !== 0);
  const others = [
    partitions > 0 && (partitions === 1 ? 'partition' : `${partitions} partitions`),
    network.inForce.length > partitions && 'link fault',
    hasDrift && 'clock drift',
    !hasDrift && nodes.some(({ clock }) => clock.read(now) !== now) && 'clock offset',
    nodes.some(hasSlowDisk) && 'disk fault',
  ];
  return [...stopped('down'), ...stopped('paused'), ...others.filter((text) => text !== false)];
}

function hasSlowDisk({ disk }: NodeRuntime): boolean {
  return disk.refusal !== null || disk.faults.slowUs > 0;
}

/** `n1 n2 down`, `5 nodes down`, or nothing. */
function named(nodes: readonly { readonly id: string }[], word: string): string[] {
  if (nodes.length === 0) return [];
  const ids = nodes.map(({ id }) => id);
  return [`${ids.length > MOST_NAMES ? count(ids.length, 'node') : ids.join(' ')} ${word}`];
}

/** Joins neighbours in which nothing was confirmed, so that an outage shows its length. */
function joinEmpty(all: readonly Row[]): Row[] {
  const rows: Row[] = [];
  for (const row of all) {
    const last = rows.at(-1);
    // A cluster that serves no client after its faults have ended keeps a row for that.
    const isAfterFaults = row === all.at(-1) && isCalm(row);
    if (last === undefined || last.confirmed + row.confirmed > 0 || isAfterFaults) {
      rows.push(row);
      continue;
    }
    const durationUs = row.toUs - last.fromUs;
    const faults = [CHANGING];
    rows[rows.length - 1] = {
      ...last,
      toUs: row.toUs,
      durationUs,
      longestGapUs: durationUs,
      faults,
    };
  }
  return rows;
}

const isCalm = ({ faults }: Phase): boolean => faults.length === 0;

function grouped(rows: readonly Row[]): Row[][] {
  if (rows.length <= MOST_ROWS) return rows.map((row) => [row]);
  const alike = groupBy(rows, ({ faults }) => [faults.join()]);
  return [...(alike.size <= MOST_GROUPS ? alike : groupBy(rows, (row) => [isCalm(row)])).values()];
}

function cellsOf(rows: readonly Row[]): string[] {
  const first = rows[0] as Row;
  const { faults } = first;
  const total = totalService(rows);
  const rate = perSecond(total);
  const isAlike = rows.every((row) => row.faults.join() === faults.join());
  return [
    rows.length === 1 ? periodText(first) : `${rows.length} periods`,
    String(total.confirmed),
    String(rate >= 10 ? Math.round(rate) : Number(rate.toPrecision(2))),
    ms(total.longestGapUs),
    isAlike ? faults.join(', ') || (rows.length > 1 ? 'no fault' : '') : CHANGING,
  ];
}

function periodText({ fromUs, toUs }: Period): string {
  return `${Math.round(fromUs / 1000)}–${ms(toUs)}`;
}

/** All columns but the last are aligned to the right. */
function aligned(rows: readonly (readonly string[])[]): string[] {
  const widthOf = (column: number): number =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, i) => (i === row.length - 1 ? cell : cell.padStart(widthOf(i))))
      .join('  ')
      .trimEnd(),
  );
}
