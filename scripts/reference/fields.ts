/** The fields of scenarios and the options of services, from their schemas, as Markdown. */
import { z } from 'zod';
import { schemaText } from '../../sim/cli/schema/command.ts';
import { standIns } from '../../sim/programs/stand-ins/index.ts';

interface Schema {
  readonly $ref?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly definitions?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly if?: Schema;
  readonly then?: Schema;
}

export function scenarioFields(): string {
  const root = JSON.parse(schemaText()) as Schema;
  const options = (root.allOf ?? []).flatMap((rule) => {
    const protocol = rule.if?.properties?.['protocol']?.const;
    const schema = rule.then?.properties?.['options'];
    return schema === undefined ? [] : [[`options of ${String(protocol)}`, schema] as const];
  });
  // A field's own description hides that of its type, such as the syntax of a node's name.
  const types = Object.entries(root.definitions ?? {})
    .filter(([, { description }]) => description !== undefined)
    .map(([name, { description }]) => `- **${name}**: ${description}\n`);
  const sections = [...Object.entries(root.properties ?? {}), ...options].map(([name, schema]) =>
    section(name, schema, root),
  );
  return [...sections, `## Kinds of values\n\n${types.join('')}`].join('\n');
}

export function serviceOptions(): string {
  return Object.entries(standIns)
    .map(([name, options]) => {
      const schema = z.toJSONSchema(options, { io: 'input', target: 'draft-7' }) as Schema;
      return section(name, schema, schema);
    })
    .join('\n');
}

function section(title: string, schema: Schema, root: Schema): string {
  const paragraphs = [`## ${title}`, about(schema, root), fieldList(schema, root, '').trimEnd()];
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}

/** A schema with its references, alternatives and element schemas. */
function partsOf(
  schema: Schema | boolean | undefined,
  root: Schema,
  seen = new Set<Schema>(),
): Schema[] {
  if (typeof schema !== 'object' || seen.has(schema)) return [];
  seen.add(schema);
  const { $ref = '', allOf = [], anyOf = [], oneOf = [], items, additionalProperties } = schema;
  // The fields inside a wrapper are those of the scenario, which have their own sections.
  if ($ref.endsWith('/Wrapped')) return [schema];
  const named = root.definitions?.[$ref.replace('#/definitions/', '')];
  const parts = [named, ...allOf, ...anyOf, ...oneOf, items, additionalProperties];
  return [schema, ...parts.flatMap((part) => partsOf(part, root, seen))];
}

function about(schema: Schema, root: Schema): string {
  const parts = partsOf(schema, root);
  const description = parts.find((part) => part.description !== undefined)?.description ?? '';
  const values = parts.flatMap((part) => part.enum ?? part.const ?? []).map(String);
  const fallback = JSON.stringify(schema.default ?? null);
  const addsDefault = !/^(?:null|\[\]|\{.*)$/.test(fallback) && !description.includes('Default');
  const sentences = [
    description,
    values.length > 0 ? `Values: \`${[...new Set(values)].join('`, `')}\`.` : '',
    addsDefault ? `Default: \`${fallback}\`.` : '',
  ];
  return sentences.filter(Boolean).join(' ');
}

function fieldList(schema: Schema, root: Schema, margin: string): string {
  return partsOf(schema, root)
    .flatMap(({ properties = {} }) => Object.entries(properties))
    .map(([name, field]) => {
      const line = [`\`${name}\``, about(field, root)].filter(Boolean).join(': ');
      return `${margin}- ${line}\n${fieldList(field, root, `${margin}  `)}`;
    })
    .join('');
}
