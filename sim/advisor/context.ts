/** Parses and validates the advisor's input, a `distributed_context`. */
import { z } from 'zod';
import { isMapping } from '../engine/index.ts';
import {
  brokenRules,
  clusterConfig,
  consistencyRequirement,
  networkAssumptions,
  problemType,
  readSource,
  scenarioSchema,
  shapeProblems,
  sortProblems,
  coerceSpelling,
} from '../scenario/index.ts';
import type { Located, Mapping, Problem, Source } from '../scenario/index.ts';
import { show } from '../support/values/index.ts';

const network = networkAssumptions.shape;

/** Checks the input of `advise`, and fills in its defaults. Only `problem_type` is required. */
export const contextSchema = z
  .strictObject({
    problem_type: problemType,
    cluster_config: z
      .strictObject({
        nodes: clusterConfig.shape.nodes,
        failure_tolerance: clusterConfig.shape.failure_tolerance,
        regions: z.array(z.string()).optional(),
      })
      .optional(),
    consistency_requirement: consistencyRequirement.default('eventual'),
    network_assumptions: z
      .strictObject({
        latency_ms: z.int().min(1).optional(),
        partition_probability: network.partition_probability.unwrap().optional(),
        byzantine: z.boolean().default(false),
      })
      .prefault({}),
  })
  .describe('The requirements for schism advise.');

/** The problem that `advise` gets, as `contextSchema` returns it. */
export type Context = z.output<typeof contextSchema>;

export type LoadedContext =
  | {
      readonly ok: true;
      readonly context: Context;
      /** The keys that only a scenario has. Absent if there is none. */
      readonly others?: readonly string[];
    }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** Parses a context from YAML or JSON. Returns all problems with their places, and never throws. */
export function loadContext(text: string, file: string): LoadedContext {
  return contextIn(readSource(text, file));
}

/** The context among the fields of a file, which may be a whole scenario. */
export function contextIn(source: Source): LoadedContext {
  if (source.problems.length > 0) return { ok: false, problems: sortProblems(source.problems) };
  const others: string[] = [];
  const data = withoutOthers(source.data, contextSchema.shape, scenarioSchema.shape, others);
  if (isMapping(data) && 'network_assumptions' in data) {
    const own = contextSchema.shape.network_assumptions.unwrap().shape;
    data['network_assumptions'] = withoutOthers(data['network_assumptions'], own, network, others);
  }
  if (isMapping(data) && 'cluster_config' in data) {
    const own = contextSchema.shape.cluster_config.unwrap().shape;
    data['cluster_config'] = withoutOthers(
      data['cluster_config'],
      own,
      clusterConfig.shape,
      others,
    );
  }
  coerceSpelling(contextSchema, data);
  const problems = problemsOf(data).map((problem) => source.locate(problem));
  if (problems.length > 0) return { ok: false, problems: sortProblems(problems) };
  return { ok: true, context: contextSchema.parse(data), ...(others.length > 0 && { others }) };
}

/** Leaves out the keys that are in `all` and not in `own`, and adds them to `others`. */
function withoutOthers(data: unknown, own: object, all: object, others: string[]): unknown {
  if (!isMapping(data)) return data;
  const isOther = (key: string) => Object.hasOwn(all, key) && !Object.hasOwn(own, key);
  others.push(...Object.keys(data).filter(isOther));
  return Object.fromEntries(Object.entries(data).filter(([key]) => !isOther(key)));
}

function problemsOf(data: unknown): Located[] {
  if (isMapping(data)) return [...shapeProblems(contextSchema, data), ...sizeProblems(data)];
  const found = data === null ? 'an empty file' : show(data);
  const expected = 'expected a context (a mapping with problem_type, cluster_config, …)';
  return [{ path: [], at: 'value', message: `${expected}, found ${found}` }];
}

/** Checks the 2f+1 and 3f+1 rules, provided that both numbers are valid. */
function sizeProblems(value: Mapping): Located[] {
  const { cluster_config: cluster, network_assumptions: links } = value;
  if (!isMapping(cluster)) return [];
  const nodes = clusterConfig.shape.nodes.safeParse(cluster['nodes']);
  const failures = clusterConfig.shape.failure_tolerance.safeParse(cluster['failure_tolerance']);
  if (!nodes.success || !failures.success || failures.data === undefined) return [];
  const byzantine = isMapping(links) && links['byzantine'] === true;
  const broken = brokenRules({ nodes: nodes.data, failures: failures.data, byzantine });
  const factor = byzantine ? 3 : 2;
  const most = Math.floor((nodes.data - 1) / factor);
  const nearest =
    `${nodes.data} nodes allow at most f = ${most}, and f = ${failures.data} needs ` +
    `${factor * failures.data + 1} nodes`;
  return broken.map(({ sentence }) => ({
    path: ['cluster_config', 'failure_tolerance'],
    at: 'value',
    message: `${sentence}: ${nearest}`,
  }));
}
