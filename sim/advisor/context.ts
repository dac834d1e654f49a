/** Parses and validates the advisor's input, a `distributed_context`. */
import { z } from 'zod';
import {
  brokenRules,
  clusterConfig,
  consistencyRequirement,
  networkAssumptions,
  problemType,
  readSource,
  shapeProblems,
  sortProblems,
  coerceSpelling,
} from '../scenario/index.ts';
import type { Located, Path, Problem } from '../scenario/index.ts';
import { show } from '../values/index.ts';

const network = networkAssumptions.shape;

/** Only `problem_type` is required. */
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
        latency_ms: network.latency_ms.unwrap().optional(),
        partition_probability: network.partition_probability.unwrap().optional(),
        byzantine: z.boolean().default(false),
      })
      .prefault({}),
  })
  .describe('The requirements for schism advise.');

export type Context = z.output<typeof contextSchema>;

export type LoadedContext =
  | { readonly ok: true; readonly context: Context }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** The optional top-level key that wraps a context. */
const WRAPPER = 'distributed_context';

/**
 * Parses a context from YAML or JSON, with or without the `distributed_context` wrapper. Returns
 * all problems with their locations, and never throws.
 */
export function loadContext(text: string, file: string): LoadedContext {
  const source = readSource(text, file);
  if (source.problems.length > 0) return { ok: false, problems: sortProblems(source.problems) };
  coerceSpelling(contextSchema, unwrapped(source.data).value);
  const located = problemsOf(source.data, text);
  if (located.length > 0) {
    return { ok: false, problems: sortProblems(located.map((problem) => source.locate(problem))) };
  }
  return { ok: true, context: contextSchema.parse(unwrapped(source.data).value) };
}

function problemsOf(data: unknown, text: string): Located[] {
  if (!isMapping(data)) {
    const found = text.trim() === '' ? 'an empty file' : show(data);
    const expected = 'expected a context (a mapping with problem_type, cluster_config, …)';
    return [{ path: [], at: 'value', message: `${expected}, found ${found}` }];
  }
  const { value, root } = unwrapped(data);
  const beside = root.length === 0 ? [] : Object.keys(data).filter((key) => key !== WRAPPER);
  return [
    ...beside.map((key): Located => {
      const message = `unknown key "${key}" next to ${WRAPPER}: all fields belong under ${WRAPPER}`;
      return { path: [key], at: 'key', message };
    }),
    ...shapeProblems(contextSchema, value, root),
    ...sizeProblems(value, root),
  ];
}

/** Checks the 2f+1 and 3f+1 rules, provided that both numbers are valid. */
function sizeProblems(value: unknown, root: Path): Located[] {
  if (!isMapping(value)) return [];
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
    path: [...root, 'cluster_config', 'failure_tolerance'],
    at: 'value',
    message: `${sentence}: ${nearest}`,
  }));
}

function unwrapped(data: unknown): { readonly value: unknown; readonly root: Path } {
  if (isMapping(data) && Object.hasOwn(data, WRAPPER)) {
    return { value: data[WRAPPER], root: [WRAPPER] };
  }
  return { value: data, root: [] };
}

function isMapping(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
