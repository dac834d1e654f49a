/** The bugs of the benches `mutants`, `held-out` and `papers`, in one form. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { finish, mixString } from '../../../sim/engine/index.ts';
import { catalogue, mutantScenario } from '../../../sim/load/registry/index.ts';
import type { ProtocolEntry } from '../../../sim/scenario/index.ts';
import { errors } from '../../helpers/mutant-trial.ts';
import { readSets, ROOT, type Patch } from '../held-out/set.ts';
import { pathsOf } from '../papers/index.ts';

export const BENCHES = ['mutants', 'held-out', 'papers'] as const;

export interface Bug {
  /** Begins with the name of its bench. */
  readonly id: string;
  readonly scenario: object;
  /** The file of a user's protocol, from the root of a checkout. */
  readonly module?: string;
  readonly patch?: Patch;
}

/** Up to `size` bugs of each bench, in an order that the seed decides. */
export function sampleOf(seed: string, size: number): Bug[] {
  const rank = ({ id }: Bug): number => finish(mixString(0, `${seed}/${id}`));
  const shuffled = (bugs: Bug[]): Bug[] => bugs.toSorted((a, b) => rank(a) - rank(b));
  return [mutants(), heldOut(), papers()].flatMap((bugs) => shuffled(bugs).slice(0, size));
}

function mutants(): Bug[] {
  return errors.map((mutant) => {
    const entry = catalogue.protocols.get(mutant.protocol) as ProtocolEntry;
    const { expect: _, ...scenario } = mutantScenario(mutant, entry);
    return { id: `mutants/${mutant.protocol}/${mutant.id}`, scenario };
  });
}

function heldOut(): Bug[] {
  const sets = ['mutants', 'second', 'fresh', 'own'].flatMap((name) => readSets(name));
  return sets.flatMap(({ protocol, worlds, mutants: patches }) =>
    patches.map((patch) => ({
      id: `held-out/${protocol}/${patch.id}`,
      scenario: { name: patch.world, protocol, ...worlds[patch.world] },
      ...(protocol === 'ledger' && { module: 'test/bench/held-out/ledger.ts' }),
      patch,
    })),
  );
}

function papers(): Bug[] {
  const paths = [
    ...['first', 'second'].flatMap(pathsOf).map((path) => `test/bench/papers/${path}`),
    ...['epaxos', 'ibft', 'zyzzyva'].map((name) => `scenarios/published-flaws/${name}`),
  ];
  return paths.map((path) => {
    const text = readFileSync(join(ROOT, `${path}.yaml`), 'utf8');
    const scenario = parse(text) as { protocol: string };
    const module = join(dirname(path), scenario.protocol);
    return { id: `papers/${path.split('/').at(-1)}`, scenario, module };
  });
}
