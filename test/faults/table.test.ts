/** Every fault against every kind of node. `table/README.md` explains the parts. */
import { expect, test } from 'vitest';
import type { ZodType } from 'zod';
import {
  faultKinds,
  faultNames,
  mayHave,
  targetOf,
  typicalFaultOf,
} from '../../sim/faults/index.ts';
import { outcomesOfFaults, performFault } from '../../sim/faults/index.ts';
import { faultOf } from '../../sim/scenario/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { amount, isSoak } from '../helpers/amount.ts';
import { runsToFind } from '../helpers/finds.ts';
import { needsLinux, needsTools } from '../helpers/needs.ts';
import { isSampled } from '../helpers/sample.ts';
import { slow } from '../helpers/slow.ts';
import { isEffect } from './table/cell.ts';
import { columns, type Column, type ColumnName } from './table/columns.ts';
import { modelRows } from './table/model-rows.ts';
import { wrongModel } from './table/models.ts';
import { Lab } from './table/play.ts';
import { casesOf, mayOverlap, pairsOf, stepRows } from './table/timelines.ts';
import { wrongEffects, wrongEndings, wrongOverlap, wrongPair } from './table/timelines.ts';
import { wrongStep } from './table/timelines.ts';

/** A rule of the network, which has one of these functions. */
interface LinkTest {
  readonly name: string;
  readonly severs?: (from: number, to: number) => boolean;
  readonly touches?: (from: number, to: number) => boolean;
}

const folder = temporaryFolder();
const names = Object.keys(columns) as ColumnName[];
const labs = new Map<ColumnName, Lab>();

async function labOf(name: ColumnName): Promise<Lab> {
  const column: Column = columns[name];
  if (column.needsCompiler) {
    needsLinux();
    needsTools('cc');
  }
  const lab = labs.get(name) ?? (await Lab.of(column, folder));
  labs.set(name, lab);
  return lab;
}

const about = (row: string, wrong: readonly string[]): string[] =>
  wrong.map((text) => `${row}: ${text}`);

/** The runs of a search with which a row usually shows all its symptoms. */
const ENOUGH_RUNS = 8;

for (const [column, name] of names.entries()) {
  let rows = 0;

  /** The sample has every test of protocols and classes, and a third of the others. */
  function tier(title: string, body: () => Promise<void>): void {
    if (name === 'protocol') test(title, body);
    else if (name === 'class' || isSampled(3, rows++, column)) slow(title, body);
  }

  const cases = casesOf(name);
  // A cheaper column has the same code for overlaps and for a `heal`, so only the soak has those.
  const isShort = !isSoak && (name === 'http' || name.startsWith('linux'));
  const isOfPrograms = ['programs', 'maelstrom'].includes(columns[name].type);

  (name === 'class' ? test : tier)(`${name}: a timeline shows and counts each fault`, async () => {
    const lab = await labOf(name);
    expect([
      ...cases.flatMap((one) => about(one.name, wrongEffects(lab, one))),
      ...stepRows().flatMap(([kind, row]) =>
        about(kind, wrongStep(lab, kind, row, row.cells[name])),
      ),
    ]).toEqual([]);
  });

  tier(`${name}: a fault stops in every way in which it can end`, async () => {
    const lab = await labOf(name);
    const most = isShort ? 1 : Infinity;
    expect(cases.flatMap((one) => about(one.name, wrongEndings(lab, one, most)))).toEqual([]);
  });

  if (!isShort)
    tier(`${name}: faults that overlap keep their effects`, async () => {
      const lab = await labOf(name);
      const ofOneKind = cases
        .filter((one) => mayOverlap(one, one))
        .flatMap((one) =>
          about(one.name, wrongOverlap(lab, one, one, one.row.otherValue ?? one.row.value)),
        );
      const ofLinks = pairsOf(name).flatMap(([strong, weak]) =>
        about(strong.name, wrongPair(lab, strong, weak)),
      );
      expect([...ofOneKind, ...ofLinks]).toEqual([]);
    });

  tier(`${name}: a model shows and counts each fault, within its bounds`, async () => {
    const lab = await labOf(name);
    const wrong = faultNames.flatMap((kind) => {
      // Programs are costly, and two runs show most rows. A longer search repeats a shorter one's
      // runs, so it can add a missing symptom, but it cannot hide a wrong one.
      const shorter = amount(isOfPrograms ? [2, ENOUGH_RUNS] : [ENOUGH_RUNS], [40]);
      if (shorter.some((runs) => wrongModel(lab, name, kind, runs).length === 0)) return [];
      return about(kind, wrongModel(lab, name, kind, runsToFind(ENOUGH_RUNS)));
    });
    expect(wrong).toEqual([]);
  });
}

for (const name of amount<ColumnName[]>(['protocol'], ['protocol', 'class', 'wasm', 'udp'])) {
  slow(`${name}: each fault outlasts a short one of any kind`, async () => {
    const lab = await labOf(name);
    const cases = casesOf(name);
    const wrong = cases.flatMap((long) =>
      cases
        .filter((short) => mayOverlap(long, short))
        .flatMap((short) => about(`${long.name}, ${short.name}`, wrongOverlap(lab, long, short))),
    );
    expect(wrong).toEqual([]);
  });
}

test('the drift of a model keeps to the bound that a protocol states', async () => {
  const lab = await labOf('protocol');
  const keys = { faults: { 'clock-drift': ['n2'] }, options: { driftPpm: 20_000 } };
  const noticed = lab.search(keys, 2500, ENOUGH_RUNS)?.runs.flatMap((run) => run.noticed) ?? [];
  const rates = noticed.filter(({ symptom }) => symptom === 'wrong-rate');
  expect(Math.max(...rates.map(({ size = 0 }) => Math.abs(size)))).toBeCloseTo(0.02, 3);
});

slow("maelstrom: the faults of a model spare the services' links", async () => {
  const lab = await labOf('maelstrom');
  const faults = ['partition', 'one-way', 'loss', 'stall'];
  const worlds =
    lab.search({ faults }, 2500, 2 * ENOUGH_RUNS)?.runs.map(({ world }) => world) ?? [];
  const rules: LinkTest[] = worlds.flatMap((world) =>
    outcomesOfFaults(world).flatMap(({ action }) => {
      const copy = world.fork();
      if (action.kind !== 'end') performFault(copy, action);
      return copy.network.inForce;
    }),
  );
  const service = worlds[0]?.actorIndex.get('lin-kv') as number;
  const hitsService = ({ severs, touches = severs }: LinkTest): boolean =>
    [0, 1, 2, 3].some((node) => touches?.(node, service) || touches?.(service, node));
  expect(rules.length).toBeGreaterThan(ENOUGH_RUNS);
  expect(rules.filter(hitsService).map(({ name }) => name)).toEqual([]);
});

// The manual's table is made from `appliesTo`, so this holds it to the cells.
test('a kind applies to a type of node exactly if it has an effect in one of its columns', () => {
  const wrong = names.flatMap((name) => {
    const subject = columns[name];
    const alike = names.filter(
      (other) => columns[other].type === subject.type && columns[other].isFifo === subject.isFifo,
    );
    const rows = [
      ...casesOf(name).map(({ name: row, kind, row: { value, cells } }) => ({
        row,
        cells,
        fault: faultOf({
          [kind]: (faultKinds[kind].form as { schema: ZodType }).schema.parse(value),
        }),
      })),
      ...faultNames.map((row) => ({
        row,
        cells: modelRows[row].cells,
        fault: typicalFaultOf(row),
      })),
    ];
    return rows
      .filter(({ row }) => !(name === 'maelstrom' && row === 'majorities-ring'))
      .filter(({ cells, fault }) => {
        const hasEffect = alike.some((column) => isEffect(cells[column]));
        return hasEffect !== mayHave(subject, targetOf(fault));
      })
      .map(({ row }) => `${row} on ${name}`);
  });
  expect(wrong).toEqual([]);
});
