/** A fast-check arbitrary for whole scenarios: cluster, clients, network, faults and duration. */
import * as fc from 'fast-check';
import type { FaultDraft } from '../../faults/index.ts';
import { fewer } from '../../shrink/loop/index.ts';
import { Drafted, smaller } from './drafted.ts';
import {
  drawFaults,
  FAULT_OPTIONS,
  planOf,
  sooner,
  type FaultPlansOptions,
} from './fault-plans.ts';
import { GeneratedScenario } from './generated.ts';
import {
  CLIENT_OPTIONS,
  drawOperations,
  operationKinds,
  shorter,
  workloadOf,
} from './operations.ts';
import type { ClientOperationsOptions, OperationsDraft } from './operations.ts';
import { evidenceFor } from './assertion.ts';
import type { Source } from './evidence.ts';
import { forgetEvidence } from './value-log.ts';
import type { Shrinks } from './versions.ts';
import { runContextOf, watchUse } from './holds.ts';
import { PROPERTY_OPTIONS, readOptions, warnOfUnknown, type PropertyOptions } from './options.ts';
import { inheritOrigin, noteGenerated } from './origin.ts';
import { KeptFailures } from './regressions.ts';
import { searchOf, withOptions, withTimeline } from '../../pipeline/index.ts';
import type { Failure } from '../../play/index.ts';
import type { TestOptions } from '../../pipeline/index.ts';
import { type ProtocolModule, type Subject, type SubjectInput } from '../../load/run/index.ts';
import { isClassFile } from '../../load/registry/index.ts';
import { limitsOf, noteRunningTest } from './shrink-limits.ts';
import { subject } from './subject.ts';

/** What `scenarios` keeps fixed, and what it varies. */
export interface ScenariosOptions extends PropertyOptions {
  /** The fields shared by all generated scenarios: protocol, options, mutants and expectations. */
  readonly base: Omit<SubjectInput, 'cluster_config'>;
  /** The module's exports, if `base.protocol` or `base.state_machine` is a path. */
  readonly module?: ProtocolModule;
  /** The smallest and the largest cluster; default [3, 5]. */
  readonly nodes?: readonly [number, number];
  /** By default up to 3 clients with up to 20 operations. A scenario may have no clients. */
  readonly clients?: ClientOperationsOptions;
  /** By default up to 4 faults, which start in the first 5 seconds. */
  readonly faults?: FaultPlansOptions;
  /** Each scenario runs at least this long after its last fault. Default 10,000. */
  readonly faultFreeMs?: number;
}

interface Draft {
  readonly nodes: number;
  readonly faults: readonly FaultDraft[];
  readonly operations: OperationsDraft;
  readonly latencyMs: number;
  readonly seed: number;
}

/**
 * Generates scenarios. Shrinks by removing faults, then clients, then nodes, then by shortening
 * times.
 */
export function scenarios(options: ScenariosOptions): fc.Arbitrary<GeneratedScenario> {
  const shared = readOptions('scenarios', options, PROPERTY_OPTIONS, OWN_OPTIONS);
  warnOfUnknown('`clients` of scenarios', options.clients ?? {}, CLIENT_OPTIONS);
  warnOfUnknown('`faults` of scenarios', options.faults ?? {}, FAULT_OPTIONS);
  return new ScenarioArbitrary(options, shared);
}

const OWN_OPTIONS = ['base', 'module', 'nodes', 'clients', 'faults', 'faultFreeMs'];

class ScenarioArbitrary extends Drafted<Draft, GeneratedScenario> {
  private readonly source: Source;
  private readonly kept: KeptFailures<GeneratedScenario> | null = null;

  constructor(options: ScenariosOptions, shared: TestOptions) {
    const { base, module, nodes: [least, most] = [3, 5], faults = {} } = options;
    const { fewest, ...clients } = clientsFor(options, least);
    const isClass = isClassFile(base.protocol ?? '');
    const open = (input: SubjectInput): Subject => withOptions(subject(input, module), shared);
    super({
      draw: (mrng) => ({
        nodes: mrng.nextInt(least, most),
        faults: drawFaults(mrng, faults),
        operations: drawOperations(mrng, clients, fewest),
        latencyMs: mrng.nextInt(1, 50),
        seed: mrng.nextInt(0, 0x7fff_ffff),
      }),
      make: (draft) => new GeneratedScenario(open(inputOf(draft, options)), String(draft.seed)),
      // A class may have another bug at another size.
      simpler: (draft) => simpler(draft, isClass ? draft.nodes : least, fewest),
    });
    let fullest: Subject | undefined;
    this.source = {
      // Opened on demand, so that only generating a value reports a mistake in `base`.
      get subject(): Subject {
        fullest ??= open(inputOf(fullestDraft(most, clients), options));
        return fullest;
      },
      requireAllRuns: shared.requireAllRuns === true,
      extra: () => ({
        search: searchOf(this.source.subject, { seed: '0' }),
        isWithoutFaults: true,
      }),
    };
    if (shared.regressions !== undefined) {
      const smallest = open({
        ...base,
        ...(fewest > 0 && { workload: { clients: fewest } }),
        cluster_config: { nodes: least },
      });
      this.kept = new KeptFailures(shared.regressions, smallest, (one) => () => scenarioOf(one));
    }
  }

  override generate(mrng: fc.Random, bias?: number): fc.Value<GeneratedScenario> {
    noteRunningTest(mrng);
    const evidence = evidenceFor(this.source, mrng, bias);
    const [first, ...others] = this.kept?.runsFor(mrng, bias, evidence) ?? [];
    const drawn = super.generate(mrng);
    runContextOf(drawn.value).evidence = evidence;
    noteGenerated(drawn.value, { test: drawn.value.subject, batch: null, evidence });
    watchUse(first ?? drawn.value, evidence);
    if (first === undefined) return this.adopt(drawn);
    runContextOf(first).others = () => [...others, drawn.value];
    // A kept failure is shrunk already, and has no draft.
    return this.adopt(new fc.Value(first, null));
  }

  override shrink(value: GeneratedScenario, context?: unknown): Shrinks<GeneratedScenario> {
    forgetEvidence(this.source);
    const limits = limitsOf(value);
    // A predicate may use a scenario without running it.
    const like = runContextOf(value).hasRun === true ? value : null;
    const candidates = super.shrink(value, context).takeWhile(() => limits.allowsCandidate(like));
    return candidates.map((candidate) => {
      limits.share(candidate.value);
      inheritOrigin(candidate.value, value);
      return this.adopt(candidate);
    });
  }

  private adopt(generated: fc.Value<GeneratedScenario>): fc.Value<GeneratedScenario> {
    runContextOf(generated.value).source = this.source;
    this.kept?.own(generated.value);
    return generated;
  }
}

/** By default, a class gets only `get` and `put`, and no clients unless it has `submit`. */
function clientsFor(
  { base, module, clients }: ScenariosOptions,
  nodes: number,
): ClientOperationsOptions & { readonly fewest: number } {
  if (!isClassFile(base.protocol ?? '')) return { ...clients, fewest: 0 };
  const served = {
    ...base,
    cluster_config: { nodes },
    workload: { clients: 1 },
    beyond_tolerance: true,
  };
  const { takesPuts } = subject(served, module).prepare('0').world.protocol;
  const chosen: ClientOperationsOptions = {
    kinds: ['register'],
    ...(!takesPuts && { clients: 0 }),
    ...clients,
  };
  return { ...chosen, fewest: chosen.clients === 0 ? 0 : 1 };
}

/** A draft whose scenario checks every invariant that any generated one does. */
function fullestDraft(nodes: number, options: ClientOperationsOptions): Draft {
  const { clients = 1, kinds = operationKinds } = options;
  // Only operations whose effects can be counted are checked for taking effect once.
  const kind = kinds.find((one) => one !== 'register') ?? 'register';
  const operations: OperationsDraft = { clients, kind, limit: 1, reads: 5 };
  return { nodes, faults: [], operations, latencyMs: 1, seed: 0 };
}

function scenarioOf({ subject: of, seed, timeline }: Failure): GeneratedScenario | null {
  const written = timeline === undefined ? of : withTimeline(of, seed, timeline);
  const run = written && new GeneratedScenario(written, seed);
  return run?.holds() === false ? run : null;
}

function* simpler(draft: Draft, least: number, fewestClients: number): Generator<Draft> {
  const { operations } = draft;
  for (const faults of fewer(draft.faults)) yield { ...draft, faults };
  for (const clients of smaller(operations.clients, fewestClients)) {
    yield { ...draft, operations: { ...operations, clients } };
  }
  for (const fewerOperations of shorter(operations)) {
    yield { ...draft, operations: fewerOperations };
  }
  for (const nodes of smaller(draft.nodes, least)) yield { ...draft, nodes };
  for (const faults of sooner(draft.faults)) yield { ...draft, faults };
  for (const latencyMs of smaller(draft.latencyMs, 1)) yield { ...draft, latencyMs };
}

function inputOf(draft: Draft, options: ScenariosOptions): SubjectInput {
  const { base, faultFreeMs = 10_000 } = options;
  const { nodes, faults, operations, latencyMs, seed } = draft;
  const { clients, limit } = operations;
  const lastMs = Math.max(0, ...faults.map(({ atUs, forUs }) => (atUs + forUs) / 1000));
  return {
    ...base,
    cluster_config: { nodes },
    network_assumptions: { ...base.network_assumptions, latency_ms: latencyMs },
    ...(operations.clients === 0
      ? {}
      : { workload: base.state_machine ? { clients, limit } : workloadOf(operations) }),
    ...(faults.length === 0 ? {} : { faults: planOf(faults, nodes) }),
    duration: `${lastMs + faultFreeMs}ms`,
    seed,
    // Random faults may exceed what the cluster tolerates.
    beyond_tolerance: true,
  };
}
