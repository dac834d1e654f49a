/** The loader's schema as JSON Schema for editors. Draft 7 has the widest support. */
import { z } from 'zod';
import { clientsAreServed, coreMakesProgress, idleMembersCatchUp } from '../../progress/index.ts';
import type { Catalogue } from '../catalogue.ts';
import { scenarioSchema } from './scenario.ts';

type Json = { [key: string]: unknown };

/** What a scenario file may contain, with the options of every protocol of the catalogue. */
export function jsonSchema(catalogue: Catalogue): Json {
  const schema = toJson(scenarioSchema);
  const protocols = [...catalogue.protocols.values()];
  const properties = schema['properties'] as Record<string, Json>;
  const ids = (lists: readonly (readonly { readonly id: string }[])[]) =>
    [...new Set(lists.flat().map(({ id }) => id))].toSorted((a, b) => (a < b ? -1 : 1));
  suggest(
    properties['protocol'],
    protocols.map(({ name }) => name),
  );
  suggest(items(properties['mutants']), ids(protocols.map(({ mutants }) => mutants)));
  suggest(
    items(properties['invariants']),
    ids([
      ...protocols.map(({ invariants }) => invariants),
      [coreMakesProgress, idleMembersCatchUp, clientsAreServed],
      catalogue.historyInvariants,
    ]),
  );
  // The loader moves a fault model from `faults` to `allowed_faults` before it checks the shape.
  properties['faults'] = {
    description: 'A timeline of faults, or a fault model from which runs choose random faults.',
    anyOf: [properties['faults'], properties['allowed_faults']],
  };
  properties['workload'] = {
    description: 'The clients of a protocol, or a ready workload for a database with an adapter.',
    anyOf: [properties['workload'], properties['adapter_workload']],
  };
  delete properties['adapter_workload'];
  const required = (schema['required'] as string[]).filter((key) => !ofProtocols.includes(key));
  // The specification's keys hold any of the other fields.
  const wrapper = (description: string) => ({ description, allOf: [{ $ref: WRAPPED }] });
  properties['parameters'] = wrapper('The parameters of the specification.');
  properties['distributed_context'] = wrapper('A problem, its cluster and its requirement.');
  const alone = [
    'programs',
    'program',
    'maelstrom',
    'compose',
    'problem_type',
    'parameters',
    'distributed_context',
  ];
  const optionChecks = protocols.map(({ name, optionsSchema }) => {
    const { $schema: _, ...options } = toJson(optionsSchema.strict());
    return {
      if: { properties: { protocol: { const: name } }, required: ['protocol'] },
      // Not required to be there: an absent section has nothing to say against.
      // oxlint-disable-next-line unicorn/no-thenable -- a word of JSON Schema
      then: { properties: { options } },
    };
  });
  const wrapped = wrappedFields(Object.keys(properties), optionChecks.length);
  return {
    ...schema,
    definitions: { ...(schema['definitions'] as Json), Wrapped: wrapped },
    title: 'A Schism scenario',
    required,
    anyOf: [ofProtocols, ...alone.map((key) => [key])].map((keys) => ({
      required: keys,
    })),
    allOf: optionChecks,
  };
}

const WRAPPED = '#/definitions/Wrapped';

/** The fields of a scenario inside a wrapper. None is required, because any may stand beside it. */
function wrappedFields(keys: readonly string[], optionChecks: number): Json {
  return {
    type: 'object',
    properties: Object.fromEntries(keys.map((key) => [key, { $ref: `#/properties/${key}` }])),
    additionalProperties: false,
    allOf: Array.from({ length: optionChecks }, (_, i) => ({ $ref: `#/allOf/${i}` })),
  };
}

/** A scenario with programs omits these keys, because they are derived from the programs. */
const ofProtocols = ['protocol', 'cluster_config'];

function toJson(schema: z.ZodType): Json {
  return z.toJSONSchema(schema, {
    io: 'input',
    target: 'draft-07',
    override({ zodSchema, jsonSchema }) {
      // Unquoted, YAML reads {leader} as a mapping; the loader takes both.
      if (z.globalRegistry.get(zodSchema)?.id !== 'NodeRef') return;
      const { type, minLength, ...rest } = jsonSchema;
      const group = { type: 'object', maxProperties: 1, additionalProperties: { type: 'null' } };
      Object.assign(jsonSchema, { ...rest, anyOf: [{ type, minLength }, group] });
      delete jsonSchema.type;
      delete jsonSchema.minLength;
    },
  }) as Json;
}

/** Names are suggestions rather than an enum, because a user's module has its own names. */
function suggest(schema: Json | undefined, examples: readonly string[]): void {
  if (schema !== undefined && examples.length > 0) schema['examples'] = examples;
}

function items(schema: Json | undefined): Json | undefined {
  return schema?.['items'] as Json | undefined;
}
