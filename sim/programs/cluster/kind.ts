/** Programs as a kind of node: what the search, the shrinker and the reports need of them. */
import { finish, mix, mixString, runFact } from '../../engine/index.ts';
import type { Plain, RunFact, World } from '../../engine/index.ts';
import { sourceLineOf } from '../linux/index.ts';
import { runtime, type ResultCache } from '../node/index.ts';
import {
  drawMachine,
  type NodeKind,
  type ProtocolEntry,
  type Scenario,
} from '../../scenario/index.ts';
import { maskSecrets } from '../../support/io/index.ts';
import { isWrite } from '../wire/index.ts';
import { finishedEarly } from './phases/startup.ts';
import { programOn, programStates, type ProgramState } from './protocol.ts';
import { exitCounts } from './servers/exits.ts';

/** `engines`: what runs behind the Postgres stand-ins, such as `Postgres 15.18`. */
export function programsKind(
  engines: readonly string[],
  cache: ResultCache,
  lateServers: ProtocolEntry['lateServers'],
  hasExecutables: boolean,
  hasServers: boolean,
  testsServers: boolean,
): NodeKind {
  /** Servers that listen only after the run. Runs wait for them, except under a timeline. */
  const missed = ({ config, violation, now }: World, scenario: Scenario) =>
    (violation === null && lateServers?.(config, scenario, Math.max(now, scenario.duration))) || [];
  const countsIn = (world: World, scenario: Scenario): Count[] => [
    ...engines.map((engine) => [runFact('engine', engine), 1] as const),
    ...(scenario.client === undefined ? [] : programStates(world).flatMap(clientCounts)),
    ...unansweredCounts(world),
    ...exitCounts(world),
    ...programStates(world)
      .flatMap(({ life }) => life.untrapped?.() ?? [])
      .map(({ file, why }): Count => [runFact('no-traps', { file, why }), 1]),
    ...finishedEarly(world).map((name): Count => [runFact('early', name), 1]),
    ...[...missed(world, scenario)].map(([program, port]): Count => [
      runFact('listens-late', { program, port }),
      1,
    ]),
    ...operationCounts(world, scenario),
  ];
  return {
    runsPrograms: true,
    showsRoles: false,
    failsBy: 'faults',
    // Most steps of a candidate come from a cache, so a shrink may do more work.
    budgets: {
      shrink: 15_000_000,
      leastAllowance: 400_000,
      costlyRun: hasExecutables || hasServers ? 5000 : 200_000,
      batch: 4000,
      anyOrder: 4_000_000,
      // Without one of its events, a Linux process is often started again.
      ...(hasExecutables && { byEvents: 15_000_000 }),
    },
    machine: (scenario, seed) =>
      drawMachine(scenario, seed, hasExecutables, hasServers, testsServers),
    hasMathDiffered: () => runtime.hasMathDiffered,
    sourceLineOf,
    maskSecrets,
    calls: ({ nodes }) =>
      nodes.flatMap((node) =>
        (programOn(node)?.life.lastTick.calls ?? []).map((call) => ({ ...call, host: node.id })),
      ),
    removableRequests: ({ nodes }) => nodes.flatMap(removableOn),
    isWrite,
    stateOf: shownState,
    shownBy(state) {
      const { shown, operations, ended } = state as ProgramState;
      return [shown, operations.version, ended !== null];
    },
    cache,
    tally: countsIn,
  };
}

function removableOn(node: World['nodes'][number]): { host: string; id: string }[] {
  const ids: string[] = [];
  for (let one = programOn(node)?.life.lastTick.removable; one; one = one.earlier) ids.push(one.id);
  return [...new Set(ids.toReversed())].map((id) => ({ host: node.id, id }));
}

type Count = readonly [RunFact, number];

/** How the requests of a client ended, or that a program never listened. */
function clientCounts({ reports, phase, program }: ProgramState): Count[] {
  if (phase === 'starting') return [[runFact('silent', program), 1]];
  return (reports?.since(0) ?? []).flatMap(([kind, text]): Count[] => {
    if (kind === 'status' || kind === 'unanswered') return [[runFact(kind, text), 1]];
    return kind === 'call' && text === 'returned' ? [['client-returned', 1]] : [];
  });
}

/** A younger request was merely in flight when the run ended. */
const UNANSWERED_MS = 1000;

/** A request that hangs never reports its outcome. */
function unansweredCounts({ nodes, now }: World): Count[] {
  return nodes.flatMap((node) => {
    const steady = node.clock.readMonotonic(now) / 1000;
    const open = programOn(node)?.life.lastTick.openFetches ?? [];
    return open
      .filter((at) => steady - at >= UNANSWERED_MS)
      .map((): Count => [runFact('status', 'no answer'), 1]);
  });
}

/**
 * The history check of programs counts their operations itself. Without it only those since each
 * program's last restart are known.
 */
function operationCounts(world: World, { consistency_requirement: level }: Scenario): Count[] {
  if (world.watchers.some(({ id }) => id === `programs/${level ?? 'linearizable'}`)) return [];
  const counts = { ok: 0, fail: 0, info: 0 };
  for (const { input, outcome } of programStates(world).flatMap((one) => one.operations.since(0))) {
    counts.info += input === null ? -1 : 1;
    if (input === null) counts[outcome]++;
  }
  return [
    [runFact('operation', 'ok'), counts.ok],
    [runFact('operation', 'failed'), counts.fail],
    [runFact('operation', 'unknown'), counts.info],
  ];
}

/** Replicas of one program are interchangeable, so their hashes are added. */
function shownState(world: World): number {
  let sum = 0;
  for (const state of programStates(world)) {
    const process = mix(mixString(1, state.program), state.ended?.code ?? -1);
    sum = (sum + finish(coarse(process, state.shown, 2))) | 0;
  }
  return sum >>> 0;
}

/** Counters, times and ids differ in every run, so only their size or presence counts. */
function coarse(hash: number, value: Plain | undefined, depth: number): number {
  const magnitude = (n: number) => Math.sign(n) * Math.ceil(Math.log2(1 + Math.abs(n)));
  if (typeof value === 'number') return mix(hash, magnitude(value));
  if (typeof value !== 'object' || value === null) return mixString(hash, wordOf(String(value)));
  const fields = Object.entries<Plain | undefined>(value as Record<string, Plain>);
  if (Array.isArray(value) || depth === 0) return mix(hash, magnitude(fields.length));
  const named = fields.filter(([name]) => wordOf(name) === name);
  return named.reduce((all, [name, field]) => coarse(mixString(all, name), field, depth - 1), hash);
}

const wordOf = (text: string): string => (/\d/.test(text) ? '0' : text);
