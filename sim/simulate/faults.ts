/** The faults that a test may ask for: drawn from a seed, and written as a scenario's timeline. */
import { finish } from '../engine/index.ts';
import { faultEntry, planKinds, type FaultDraft, type FaultPlan } from '../property/index.ts';
import { hostNames, type ProgramsConfig } from '../scenario/index.ts';
import { Chance } from '../search/index.ts';

const ofMachines = ['clock', 'disk', 'torn-write', 'kill', 'stop', 'upgrade', 'break'] as const;
export const faultNames = [...planKinds, ...ofMachines] as const;

/** `'crash'`, `'partition'`, … */
export type FaultName = (typeof faultNames)[number];
export type Draft = FaultDraft<FaultName>;

const ofLinks: readonly FaultName[] = ['partition', 'one-way', 'loss', 'delay', 'break'];
const endsProcess: readonly FaultName[] = ['crash', 'torn-write', 'kill', 'stop'];

/** Why these programs cannot have such a fault; null: they can. */
export function whyImpossible(kind: FaultName, programs: ProgramsConfig): string | null {
  if (ofLinks.includes(kind) && hostNames(programs).length === 1) return 'needs two machines';
  const isMissing = kind === 'upgrade' && upgradable(programs).length === 0;
  return isMissing ? "needs a program with a later version: next: ['./new.ts']" : null;
}

const upgradable = (programs: ProgramsConfig): string[] =>
  hostNames(Object.fromEntries(Object.entries(programs).filter(([, { next }]) => next.length > 0)));

/** One run: its faults, and how long it lasts. */
export interface Plan {
  readonly drafts: readonly Draft[];
  readonly durationMs: number;
}

export interface Allowed {
  readonly faults: readonly FaultName[];
  readonly programs: ProgramsConfig;
  readonly durationMs: number;
  /** Something must come true in the end, so every run needs all of its time. */
  readonly needsEnd: boolean;
}

const MOST_BURSTS = 5;
/** Faults are over within this part of a run: the rest is for what must come true afterwards. */
const FAULTY = 0.6;
/**
 * Three of four runs are so much shorter: most errors need only a beginning, and cost less then.
 */
const QUICK = 0.3;

/**
 * Each run has some of the kinds only (swarm testing), so that they do not hide each other. A fault
 * strikes one machine, or all that run one program.
 */
export function drawPlan({ faults, programs, durationMs, needsEnd }: Allowed, seed: number): Plan {
  const chance = new Chance(finish(seed));
  const pick = <T>(list: readonly T[]) => list[chance.below(list.length)] as T;
  const some = faults.filter(() => chance.below(2) === 0);
  const isQuick = faults.length > 0 && seed % 4 !== 0;
  const withinMs = Math.ceil(durationMs * FAULTY * (isQuick ? QUICK : 1));
  const hosts = hostNames(programs);
  const groups = Object.entries(programs).map(([name, one]) => hostNames({ [name]: one }));
  const drafts: Draft[] = [];
  for (let left = faults.length === 0 ? 0 : 1 + chance.below(MOST_BURSTS); left > 0; left--) {
    const kind = pick(some.length === 0 ? faults : some);
    const beforeMs = drafts.at(-1)?.atMs ?? 0;
    const wishedMs = pick([beforeMs + chance.below(300), chance.below(withinMs)]);
    const atMs = Math.min(wishedMs, withinMs - 1);
    // What loses state does its harm at once; all else does by outlasting time-outs and leases.
    const isLong = chance.below(4) < (endsProcess.includes(kind) ? 1 : 3);
    const restMs = withinMs - atMs;
    const forMs = isLong
      ? restMs - chance.below(Math.ceil(restMs / 2))
      : 1 + chance.below(Math.min(restMs, pick([10, 100, 1000])));
    const group = pick(groups);
    // When all stand still together, none gets ahead of another.
    const isAlone = ofLinks.includes(kind) || kind === 'pause' || chance.below(2) === 0;
    const variant = chance.below(0x1_0000);
    for (const host of isAlone ? [pick(group)] : group) {
      drafts.push({ kind, who: variant * hosts.length + hosts.indexOf(host), atMs, forMs });
    }
  }
  return { drafts, durationMs: isQuick && !needsEnd ? Math.ceil(durationMs * QUICK) : durationMs };
}

export const timelineOf = (drafts: readonly Draft[], programs: ProgramsConfig): FaultPlan =>
  drafts.toSorted((a, b) => a.atMs - b.atMs).flatMap((draft) => entriesOf(draft, programs));

function entriesOf(draft: Draft, programs: ProgramsConfig): FaultPlan {
  const { kind, who, atMs, forMs } = draft;
  const hosts = kind === 'upgrade' ? upgradable(programs) : hostNames(programs);
  const nodes = hosts[who % hosts.length] as string;
  // What is left of the number once it has chosen the node: each node gets every variant.
  const variant = Math.floor(who / hosts.length);
  const at = `${atMs}ms`;
  const when = { at, for: `${forMs}ms` };
  switch (kind) {
    case 'kill':
    case 'stop':
      return [{ ...when, [kind]: nodes }];
    case 'break':
    case 'upgrade':
      return [{ at, [kind]: nodes }];
    case 'clock': {
      const by = `${variant & 1 ? '' : '-'}${(1 + ((variant >> 1) % 20)) * 250}ms`;
      return [{ ...when, 'clock-step': { nodes, by } }];
    }
    case 'disk':
      return [{ ...when, disk: { nodes, problem: variant & 1 ? 'full' : 'failing' } }];
    case 'torn-write': {
      // A sync is over too soon for a crash to meet it by chance.
      const slowMs = variant & 1 ? Math.min(atMs, 500) : 0;
      const by = `${slowMs}ms`;
      const slow = {
        at: `${atMs - slowMs}ms`,
        for: by,
        disk: { nodes, problem: 'slow' as const, by },
      };
      const torn = [
        { at, disk: { nodes, problem: kind } },
        { ...when, crash: nodes },
      ];
      return slowMs === 0 ? torn : [slow, ...torn];
    }
    default:
      return [faultEntry({ ...draft, kind }, hosts)];
  }
}
