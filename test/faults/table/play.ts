/** Runs the witnesses of a column under a timeline or a model, and collects what they notice. */
import { join } from 'node:path';
import type { LogEvent, Observer, Tally, World } from '../../../sim/engine/index.ts';
import { coveredBy, inconclusiveReasons, tallyRun } from '../../../sim/evidence/index.ts';
import { warningsOf } from '../../../sim/evidence/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openAsWritten, tryChanged, type Subject } from '../../../sim/load/run/index.ts';
import { searchOf } from '../../../sim/pipeline/index.ts';
import type { Reason } from '../../../sim/reasons/index.ts';
import { setting, type Edit } from '../../../sim/scenario/index.ts';
import { strategies, explore, type Portfolio, type Search } from '../../../sim/search/index.ts';
import { runScenario, type RunObserver } from '../../../sim/trace/index.ts';
import { SYNC_MS, WITNESS_FOLDER, type Column } from './columns.ts';
import { lineOf, symptomsIn, type Line, type Noticed } from './symptoms.ts';

/** One run. Its times count from the end of the start-up, as those of a timeline do. */
export interface Run {
  readonly world: World;
  readonly noticed: readonly Noticed[];
  /** The faults that its summary lists. */
  readonly counts: Readonly<Record<string, number>>;
}

export interface Result {
  readonly runs: readonly Run[];
  /** Its reasons against a pass, and its warnings. */
  readonly gaps: readonly Reason[];
}

const TIMED: Portfolio = {
  name: 'timed',
  shares: strategies
    .filter(({ name }) => ['aimed', 'timelines'].includes(name))
    .map((strategy) => ({ strategy, weight: 1 })),
};

export class Lab {
  readonly column: Column;
  private readonly base: Subject;

  private constructor(column: Column, base: Subject) {
    this.column = column;
    this.base = base;
  }

  static async of(column: Column, folder: string): Promise<Lab> {
    const keys = { name: 'witnesses', disk: { sync_ms: SYNC_MS }, ...column.keys(folder) };
    const file = join(WITNESS_FOLDER, 'table.yaml');
    const opened = await openAsWritten(JSON.stringify(keys), file, catalogue, { skipsCheck: true });
    if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
    return new Lab(column, opened.open);
  }

  get nodes(): number {
    return this.base.scenario.cluster_config.nodes;
  }

  /** Maelstrom's run lasts a second longer than its time limit. */
  lasting(ms: number): Edit[] {
    if (this.column.type !== 'maelstrom') return setting({ duration: `${ms}ms` });
    return setting({ time_limit: `${Math.max(ms - 1000, 1000)}ms` }, 'maelstrom');
  }

  /** Null if the scenario is refused. */
  run(edits: readonly Edit[], seed: number, observers: RunObserver[] = []): Result | null {
    const subject = tryChanged(this.base, edits);
    if (subject === null) return null;
    const ear = new Ear();
    const prepared = subject.prepare(String(seed));
    const { world } = runScenario(prepared, { observers: [ear, ...observers] });
    const tally = tallyRun(subject, world);
    return { runs: [this.runOf(world, ear, tally)], gaps: gapsOf(subject, tally) };
  }

  /** A search with all the strategies that the model allows. Null if the model is refused. */
  search(keys: object, runMs: number, runs: number, isTimed = false): Result | null {
    const subject = tryChanged(this.base, [...this.lasting(runMs), ...setting(keys)]);
    if (subject === null) return null;
    const usual = searchOf(subject, { seed: '1', ...(isTimed && { portfolio: TIMED }) });
    const heard: Run[] = [];
    const tally: Tally = {};
    const search: Search = {
      ...usual,
      makeWorld(seed, strategy, timeline) {
        const prepared = usual.makeWorld(seed, strategy, timeline);
        prepared.observer = new Ear();
        return prepared;
      },
      count: (world) => {
        usual.count?.(world, tally);
        const { observer } = world;
        if (observer instanceof Ear)
          heard.push(this.runOf(world, observer, tallyRun(subject, world)));
      },
    };
    const { found } = explore(search, { runs });
    if (found !== null) throw new Error(`the search has failed: ${found.violation.message}`);
    return { runs: heard, gaps: gapsOf(subject, tally) };
  }

  private runOf(world: World, ear: Ear, tally: Tally): Run {
    if (world.violation !== null) throw new Error(`the run has failed: ${world.violation.message}`);
    const noticed = symptomsIn(ear.linesOf(world), (world.now - world.readyAt) / 1000, this.column);
    return { world, noticed, counts: coveredBy(tally).hits ?? {} };
  }
}

function gapsOf({ scenario }: Subject, tally: Tally): Reason[] {
  return [...inconclusiveReasons(scenario, tally), ...warningsOf(scenario, tally)];
}

/** Collects the printed lines, with the true time of each. */
class Ear implements Observer {
  private readonly texts: { node: number; text: string; atUs: number }[] = [];
  /** How many of them have their time. */
  private dated = 0;

  onLog(node: number, { event, context }: LogEvent): void {
    if (event === 'printed') this.texts.push({ node, text: context?.['text'] as string, atUs: 0 });
  }

  begin(world: World): void {
    this.afterEvent(world);
  }

  afterEvent({ now }: Pick<World, 'now'>): void {
    for (const one of this.texts.slice(this.dated)) one.atUs = now;
    this.dated = this.texts.length;
  }

  linesOf({ nodeIds, readyAt }: World): Line[] {
    return this.texts.flatMap(
      ({ node, text, atUs }) =>
        lineOf(nodeIds[node] as string, (atUs - readyAt) / 1000, text) ?? [],
    );
  }
}
