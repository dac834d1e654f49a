/** Draws the options of a protocol from its own schema, so that a new option needs no edit here. */
import * as fc from 'fast-check';
import { z } from 'zod';
import { optionNames } from '../../protocols/common/entry.ts';
import { nodeName } from '../../sim/engine/index.ts';
import { factsOf, type Scenario } from '../../sim/scenario/index.ts';

/** The parts of JSON Schema that options use. `names` is the mark of `optionNames`. */
interface Schema {
  readonly type?: string;
  readonly names?: 'node' | 'key' | 'group';
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minItems?: number;
  readonly items?: Schema;
  readonly prefixItems?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly propertyNames?: Schema;
  readonly additionalProperties?: Schema;
}

export interface Cluster {
  readonly nodes: readonly string[];
  readonly latencyMs: number;
}

export function clusterOf(scenario: Scenario): Cluster {
  const { nodes, latencyMs } = factsOf(scenario);
  return { nodes: Array.from({ length: nodes }, (_, i) => nodeName(i)), latencyMs };
}

const KEYS = ['k1', 'k2', 'k3', 'k4', 'k7'];
const GROUPS = ['g1', 'g2', 'g3'];

/** A run has few requests, so only a small limit or threshold is ever reached. */
const SMALL_COUNTS = [0, 1, 1, 2, 2, 3, 4, 5, 8];
const LARGE_COUNTS = [16, 60, 200, 1000, 50_000];
/** A time is this many latencies: from less than a round trip to longer than a run's faults. */
const LATENCIES = [0.5, 1, 2, 4, 6, 10, 15, 20, 30, 50, 100, 300];
const SHARES = [0, 0.1, 0.3, 0.5, 0.9];

/** No integer is above `most`. */
export function drawn(schema: z.ZodType, cluster: Cluster, most = Infinity): fc.Arbitrary<unknown> {
  const json = z.toJSONSchema(schema, {
    io: 'input',
    override({ zodSchema, jsonSchema }) {
      Object.assign(jsonSchema, optionNames.get(zodSchema));
      if (jsonSchema.type !== 'integer') return;
      jsonSchema.maximum = Math.min(jsonSchema.maximum ?? most, most);
    },
  });
  return valuesOf(withoutReferences(json), cluster, 'the options');
}

function withoutReferences(json: z.core.JSONSchema.BaseSchema): Schema {
  const inlined = (_: string, part: { $ref?: string } | null): unknown =>
    part?.$ref === undefined ? part : json.$defs?.[part.$ref.replace('#/$defs/', '')];
  return JSON.parse(JSON.stringify(json), inlined) as Schema;
}

function valuesOf(schema: Schema, cluster: Cluster, place: string): fc.Arbitrary<unknown> {
  const inner = (part: Schema): fc.Arbitrary<unknown> => valuesOf(part, cluster, place);
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (alternatives !== undefined) return fc.oneof(...alternatives.map(inner));
  if (schema.const !== undefined) return fc.constant(schema.const);
  if (schema.enum !== undefined) return fc.constantFrom(...schema.enum);
  if (schema.properties !== undefined) return fieldsOf(schema, cluster);
  if (schema.prefixItems !== undefined)
    return fc.tuple(...schema.prefixItems.map(inner)).map(rising);
  switch (schema.type) {
    case 'boolean':
      return fc.constantFrom(true, true, false);
    case 'integer':
      return counts(schema);
    case 'number':
      return numbers(schema, cluster);
    case 'string':
      return fc.constantFrom(...namesFor(schema, cluster, place));
    case 'array': {
      const names = namesFor(schema.items ?? {}, cluster, place);
      // A cluster may be too small for the list, which the check of the scenario then refuses.
      return fc.subarray(names, { minLength: Math.min(schema.minItems ?? 0, names.length) });
    }
    case 'object': {
      const key = fc.constantFrom(...namesFor(schema.propertyNames ?? {}, cluster, place));
      const value = inner(schema.additionalProperties ?? {});
      return fc.dictionary(key, value, { maxKeys: 3, noNullPrototype: true });
    }
    default:
      throw new Error(`${place}: cannot draw ${JSON.stringify(schema)}`);
  }
}

/** Most fields keep their defaults, or some value would nearly always rule out progress. */
function fieldsOf({ properties = {}, required = [] }: Schema, cluster: Cluster) {
  const fields = Object.entries(properties).map(([name, schema]) => {
    const values = valuesOf(schema, cluster, name);
    if (required.includes(name)) return [name, values];
    const isMode = schema.enum !== undefined || schema.type === 'boolean';
    const unset = { weight: isMode ? 1 : 4, arbitrary: fc.constant(undefined) };
    return [name, fc.oneof(unset, { weight: 1, arbitrary: values })];
  });
  return fc
    .record(Object.fromEntries(fields) as Record<string, fc.Arbitrary<unknown>>)
    .map((all) => Object.fromEntries(Object.entries(all).filter(([, one]) => one !== undefined)));
}

function namesFor({ names }: Schema, { nodes }: Cluster, place: string): string[] {
  if (names !== undefined) return { node: [...nodes], key: KEYS, group: GROUPS }[names];
  throw new Error(`${place}: write its strings with nodeOption, keyOption or groupOption`);
}

function counts({ minimum = 0, maximum = Infinity }: Schema): fc.Arbitrary<number> {
  return fc
    .oneof(
      { weight: 3, arbitrary: fc.constantFrom(...SMALL_COUNTS) },
      { weight: 1, arbitrary: fc.constantFrom(...LARGE_COUNTS) },
    )
    .map((count) => Math.min(Math.max(count, minimum), maximum));
}

/** A number is a share if it is at most 1, and otherwise a time in milliseconds. */
function numbers({ maximum }: Schema, { latencyMs }: Cluster): fc.Arbitrary<number> {
  if (maximum === 1) return fc.constantFrom(...SHARES);
  return fc.constantFrom(...LATENCIES).map((times) => times * latencyMs);
}

/** A tuple of numbers is a range. */
function rising(values: unknown[]): unknown[] {
  return values.toSorted((a, b) => Number(a) - Number(b));
}
