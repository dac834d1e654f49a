/** The pages that are generated from the code: flags, fields of scenarios, and names. */
import type { Command } from 'commander';
import { listed } from '../../sim/cli/list/flags.ts';
import { createProgram, runCli } from '../../sim/cli/program.ts';
import { schemaText } from '../../sim/cli/schema/command.ts';
import type { Io } from '../../sim/cli/terminal/index.ts';

interface Page {
  readonly text: string;
  readonly link: string;
  readonly body: string;
}

export async function referencePages(): Promise<Page[]> {
  const commands = namesIn(createProgram(printingTo([])));
  const flags = commands.map((words) => section(words.join(' '), [...words, '--help']));
  const names = listed.map((what) => section(what, ['list', what]));
  return [
    { text: 'Flags', link: '/reference/flags', body: (await Promise.all(flags)).join('\n') },
    { text: 'Scenario fields', link: '/reference/fields', body: fields() },
    { text: 'Names', link: '/reference/names', body: (await Promise.all(names)).join('\n') },
  ];
}

function namesIn({ commands }: Command): string[][] {
  return commands.flatMap((one) => [[], ...namesIn(one)].map((rest) => [one.name(), ...rest]));
}

async function section(title: string, args: readonly string[]): Promise<string> {
  const printed: string[] = [];
  await runCli(args, printingTo(printed));
  return `## ${title}\n\n~~~text\n${printed.join('')}~~~\n`;
}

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

const whole = JSON.parse(schemaText()) as Schema;

function fields(): string {
  const options = (whole.allOf ?? []).flatMap((rule) => {
    const protocol = rule.if?.properties?.['protocol']?.const;
    const schema = rule.then?.properties?.['options'];
    return schema === undefined ? [] : [[`options of ${String(protocol)}`, schema] as const];
  });
  return [...Object.entries(whole.properties ?? {}), ...options]
    .map(([name, schema]) => `## ${name}\n\n${about(schema)}\n\n${listOf(schema, '')}`)
    .join('\n');
}

/** A schema with its references, alternatives and element schemas. */
function partsOf(schema: Schema | boolean | undefined, seen = new Set<Schema>()): Schema[] {
  if (typeof schema !== 'object' || seen.has(schema)) return [];
  seen.add(schema);
  const { $ref = '', allOf = [], anyOf = [], oneOf = [], items, additionalProperties } = schema;
  const named = whole.definitions?.[$ref.replace('#/definitions/', '')];
  return [
    schema,
    ...[named, ...allOf, ...anyOf, ...oneOf, items, additionalProperties].flatMap((part) =>
      partsOf(part, seen),
    ),
  ];
}

function about(schema: Schema): string {
  const parts = partsOf(schema);
  const words = parts
    .flatMap((part) => part.enum ?? part.const ?? [])
    .map((word) => JSON.stringify(word));
  const hasDefault = schema.default !== undefined && typeof schema.default !== 'object';
  return [
    parts.find(({ description }) => description !== undefined)?.description ?? '',
    words.length > 0 ? `Values: \`${[...new Set(words)].join('`, `')}\`.` : '',
    hasDefault ? `Default: \`${JSON.stringify(schema.default)}\`.` : '',
  ]
    .join(' ')
    .trim();
}

function listOf(schema: Schema, margin: string): string {
  return partsOf(schema)
    .flatMap(({ properties = {} }) => Object.entries(properties))
    .map(
      ([name, field]) => `${margin}- \`${name}\`: ${about(field)}\n${listOf(field, `${margin}  `)}`,
    )
    .join('');
}

function printingTo(printed: string[]): Io {
  return {
    env: {},
    out: { isTty: false, columns: 100 },
    err: { isTty: false },
    print: (text) => void printed.push(text),
    note() {},
    readInput: () => new Uint8Array(),
    clock: () => 0,
    onInterrupt: () => () => {},
    exit() {},
  };
}
