/**
 * Repeats a run with faults at the file calls that it has made. Each kind of call on each kind of
 * file has the same odds, so the appends to a log do not crowd out the writes of a recovery.
 */
import type { FileCall, World } from '../../engine/index.ts';
import { FAULTY_SHARE, kindOfEffect, pick, programOf } from '../../faults/index.ts';
import type { Draw, Fault, FaultModel, TimedFault } from '../../faults/index.ts';
import type { Played, RunTimeline } from '../search-strategy.ts';
import type { Setting } from './setting.ts';

/** A full disk and one failing call take different error paths. */
const FULL_DISK_ONE_IN = 2;
/** A restart shows damage to files, but erases damage in memory. */
const NO_RESTART_ONE_IN = 2;

type Effect = keyof typeof kindOfEffect;

interface Place extends FileCall {
  readonly node: string;
  readonly atUs: number;
  readonly effects: readonly Effect[];
}

const MOST_FAILPOINTS = 4;
const FEW_KINDS_IN_START = 8;
const START_ODDS = 8;
/** An earlier fault delays the call, and so may a change of the program. */
const WITHIN_MS = 2000;
const DOWN_MS = [10, 100, 1000];
const STALL_MS = [500, 2000, 8000, 8000];
const ENDS = ['kill', 'crash'] as const;

/** Null if the run has changed no file on a node that the model lets such a fault hit. */
export function withFailpoints(usual: Played, setting: Setting, draw: Draw): RunTimeline | null {
  const { model, durationUs } = setting;
  const leftMs = (atUs: number) => Math.floor((durationUs * FAULTY_SHARE - atUs) / 1000);
  const all = placesIn(usual.world, model, (atUs) => leftMs(atUs) > 1);
  const groups = setting.testsServer ? mostlyAfterStart(all, draw) : all;
  if (groups.every(([first]) => first?.call === 'read')) return null;
  const count = Math.min(groups.length, 1 + draw(MOST_FAILPOINTS));
  const added = Array.from({ length: count }, (): TimedFault[] => {
    const [group = []] = groups.splice(draw(groups.length), 1);
    const { node, atUs, call: before, file, count: calls, effects } = pick(draw, group);
    const effect = pick(draw, effects);
    const mostMs = Math.min(pick(draw, effect === 'stall' ? STALL_MS : DOWN_MS), leftMs(atUs) - 1);
    const forMs = mostMs - draw(Math.ceil(mostMs / 2));
    const restMs = leftMs(atUs) - forMs;
    const nodes = [node];
    const nth = 1 + draw(calls);
    const withinUs = 1000 * Math.min(restMs, WITHIN_MS);
    const fault: Fault = { kind: 'failpoint', nodes, before, file, nth, effect, withinUs };
    const length = effect !== 'fail' && { forUs: 1000 * forMs };
    const entry = { atUs: Math.max(0, atUs - 1), ...length, fault };
    // Unlike one failing call, a full disk also refuses the retries, and spares a preallocated log.
    if (
      setting.testsServer &&
      before === 'create' &&
      effects.includes('fail') &&
      draw(FULL_DISK_ONE_IN) === 0
    )
      return [
        { atUs: entry.atUs, forUs: 1000 * forMs, fault: { kind: 'disk', nodes, problem: 'full' } },
      ];
    const ends = ENDS.filter((kind) => model[kind]?.includes(node));
    if (ends.length === 0 || draw(NO_RESTART_ONE_IN) === 0) return [entry];
    // What a fault has done to the files may show only at a later start.
    const laterUs = atUs + 1000 * (forMs + draw(restMs));
    return [entry, { atUs: laterUs, forUs: 1000, fault: { kind: pick(draw, ends), nodes } }];
  }).flat();
  // The earlier faults lead to the first of the calls.
  const firstUs = Math.min(...added.map(({ atUs }) => atUs));
  const kept = (usual.timeline?.faults ?? []).filter(
    ({ atUs, fault }) => atUs <= firstUs + 1 || fault.kind === 'request',
  );
  return { faults: [...kept, ...added].toSorted((a, b) => a.atUs - b.atUs), durationUs };
}

/**
 * A database creates many files in its first start. They would take most failpoints, and each such
 * run repeats the start-up, which other runs take from a snapshot.
 */
function mostlyAfterStart(groups: Place[][], draw: Draw): Place[][] {
  const inStart = groups.filter((group) => group.some(({ atUs }) => atUs === 0));
  if (inStart.length <= FEW_KINDS_IN_START || draw(START_ODDS) === 0) return groups;
  return groups
    .map((group) => group.filter(({ atUs }) => atUs > 0))
    .filter(({ length }) => length > 0);
}

/** Grouped by program, call and kind of file. */
function placesIn(world: World, model: FaultModel, isEarly: (atUs: number) => boolean): Place[][] {
  const groups = new Map<string, Place[]>();
  for (const { id: node, disk } of world.nodes) {
    const allowed = (Object.keys(kindOfEffect) as Effect[]).filter((effect) =>
      model[kindOfEffect[effect]]?.includes(node),
    );
    for (let step = disk.fileCalls; step !== null; step = step.before) {
      const atUs = Math.max(0, step.at - world.readyAt);
      for (const made of isEarly(atUs) ? step.calls.values() : []) {
        const effects = allowed.filter((effect) => suits(effect, made));
        if (effects.length === 0) continue;
        const file = made.file.replaceAll(/[a-z\d]+/gi, (word) => (/\d/.test(word) ? '*' : word));
        const key = `${programOf(node)} ${made.call} ${file}`;
        const group = groups.get(key) ?? [];
        const last = group.at(-1);
        if (last?.node === node && last.atUs === atUs) last.count += made.count;
        else group.push({ ...made, file, node, atUs, effects });
        groups.set(key, group);
      }
    }
  }
  return [...groups.values()];
}

/** An end before a read leaves the same files as one before the next change. */
function suits(effect: Effect, { call }: FileCall): boolean {
  return effect === 'stall' || effect === 'fail' || call !== 'read';
}
