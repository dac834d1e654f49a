/** The placeholders in a program's `start`, which give each host its own arguments and files. */
import { printable } from '../support/values/index.ts';
import { hint } from './suggest.ts';

/** One host of a program. */
export interface Member {
  readonly host: string;
  readonly hosts: readonly string[];
  readonly addressOf: (host: string) => string;
}

const firstOf = ({ hosts, host }: Member): string => hosts[0] ?? host;

const VALUES = new Map<string, (member: Member) => string | number>([
  ['host', ({ host }) => host],
  ['address', ({ host, addressOf }) => addressOf(host)],
  ['index', ({ host, hosts }) => hosts.indexOf(host) + 1],
  ['index0', ({ host, hosts }) => hosts.indexOf(host)],
  ['count', ({ hosts }) => hosts.length],
  ['first_host', firstOf],
  ['first_address', (member) => member.addressOf(firstOf(member))],
]);

/** Each returns the hosts for which the block's content is written. */
const BLOCKS = new Map<string, (member: Member) => readonly string[]>([
  ['hosts', ({ hosts }) => hosts],
  ['peers', ({ host, hosts }) => hosts.filter((one) => one !== host)],
  ['first', ({ host, hosts }) => (host === hosts[0] ? [host] : [])],
  ['rest', ({ host, hosts }) => (host === hosts[0] ? [] : [host])],
]);

interface Block {
  readonly name: string;
  readonly hostsOf: (member: Member) => readonly string[];
  readonly separator: string | undefined;
  readonly parts: Part[];
}

type Part = string | ((member: Member) => string | number) | Block;

class TemplateError extends Error {}

const TOKEN = /(\\\{\{|\{\{[^{}]*\}\})/;
const OPENING = /^#(\w+)(?:\s+(?:"([^"]*)"|'([^']*)'))?$/;
/** The tag of a block that has a line to itself leaves no empty line. */
const TAG_ON_OWN_LINE = /^[ \t]*(\{\{[#/][^{}]*\}\})[ \t]*\r?\n/gm;
/** Each level multiplies the text by the number of hosts. */
const DEEPEST = 2;
const ESCAPE = 'Write \\{{ for the braces themselves';

function blockOf(tag: string): Block {
  const match = OPENING.exec(tag);
  if (match === null)
    throw new TemplateError(`expected {{#hosts}} or {{#hosts ","}}, found {{${tag}}}`);
  const [, name = '', doubleQuoted, singleQuoted] = match;
  const hostsOf = BLOCKS.get(name);
  if (hostsOf === undefined)
    throw new TemplateError(`unknown block "${name}"${hint(name, [...BLOCKS.keys()])}`);
  const separator = (doubleQuoted ?? singleQuoted)?.replaceAll('\\n', '\n');
  return { name, hostsOf, separator, parts: [] };
}

function valueOf(name: string): Part {
  const value = VALUES.get(name);
  if (value !== undefined) return value;
  if (BLOCKS.has(name))
    throw new TemplateError(`"${name}" is a block: write {{#${name} ","}}{{host}}{{/${name}}}`);
  const advice = hint(name, [...VALUES.keys()]);
  const escape = advice.endsWith('?') ? '' : `. ${ESCAPE}`;
  throw new TemplateError(`unknown placeholder "${name}"${advice}${escape}`);
}

function parse(template: string): Part[] {
  const outermost: Part[] = [];
  const open: Block[] = [];
  const tokens = template.replaceAll(TAG_ON_OWN_LINE, '$1').split(TOKEN);
  for (const [i, token] of tokens.entries()) {
    const parts = open.at(-1)?.parts ?? outermost;
    const tag = token.slice(2, -2).trim();
    const isText = i % 2 === 0;
    if (isText) {
      if (token.includes('{{')) throw new TemplateError(`"{{" lacks its "}}". ${ESCAPE}`);
      if (token !== '') parts.push(token);
    } else if (token === '\\{{') {
      parts.push('{{');
    } else if (tag.startsWith('#')) {
      if (open.length === DEEPEST)
        throw new TemplateError(`"{{${tag}}}" is inside ${DEEPEST} other blocks: end one first`);
      const block = blockOf(tag);
      parts.push(block);
      open.push(block);
    } else if (tag.startsWith('/')) {
      const name = open.pop()?.name;
      if (name === undefined) throw new TemplateError(`"{{${tag}}}" ends no block: remove it`);
      if (tag !== `/${name}`) throw new TemplateError(`expected {{/${name}}}, found {{${tag}}}`);
    } else {
      parts.push(valueOf(tag));
    }
  }
  const unclosed = open.at(-1)?.name;
  if (unclosed !== undefined)
    throw new TemplateError(`the block "${unclosed}" has no end: add {{/${unclosed}}}`);
  return outermost;
}

/** Null if the template is valid. The other functions take only valid ones. */
export function templateProblem(template: string): string | null {
  try {
    parse(template);
    return null;
  } catch (error) {
    if (error instanceof TemplateError) return printable(error.message);
    throw error;
  }
}

function textOf(parts: readonly Part[], member: Member, usualSeparator: string): string {
  const texts = parts.map((part) => {
    if (typeof part === 'string') return part;
    if (typeof part === 'function') return part(member);
    return part
      .hostsOf(member)
      .map((host) => textOf(part.parts, { ...member, host }, usualSeparator))
      .join(part.separator ?? usualSeparator);
  });
  return texts.join('');
}

export function fillText(template: string, member: Member): string {
  return textOf(parse(template), member, '');
}

/** An argument that is one block without a separator becomes one argument for each word. */
export function fillArguments(templates: readonly string[], member: Member): string[] {
  return templates.flatMap((template) => {
    const parts = parse(template);
    const [first] = parts;
    const isList = parts.length === 1 && typeof first === 'object' && first.separator === undefined;
    return isList ? (textOf(parts, member, ' ').match(/\S+/g) ?? []) : textOf(parts, member, '');
  });
}
