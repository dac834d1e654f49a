/** Expands shell words as `sh` does. Nothing is executed, and patterns stay as they are written. */
import { posix } from 'node:path';
import { parse, type Command, type ParsedScript, type Word, type WordPart } from 'unbash';
import { own, type Env } from '../findings.ts';

/** A command cannot be followed. The shell adds the place. */
export class CommandError extends Error {}

export interface Scope {
  readonly env: Env;
  readonly cwd: string;
  /** `$0`, `$1`, ... */
  readonly params: readonly string[];
  /** Carries out the assignment of `${NAME:=value}`. */
  readonly assign: (name: string, value: string) => void;
}

/** Separates words in a text under expansion; no argument can contain it. */
const BREAK = '\0';
/** Keeps a quoted empty word. */
const EMPTY = '\u0001';

/** Encloses what only a real shell could expand. That is a problem only if the value is needed. */
const UNKNOWN = '\u0002';

/** The first part of these texts that only a real shell could expand. */
export const unknownIn = (texts: readonly string[]): string | undefined =>
  texts.join(' ').split(UNKNOWN)[1];

export function expectKnown(texts: readonly string[]): void {
  const source = unknownIn(texts);
  if (source !== undefined) throw new CommandError(`${source} needs a real shell: write its value`);
}

export function wordsOf(word: Pick<Word, 'parts' | 'value'>, scope: Scope): string[] {
  return joined(word, scope, false)
    .split(BREAK)
    .filter((one) => one !== '')
    .map((one) => one.replaceAll(EMPTY, ''));
}

/** Without word splitting, as in an assignment. */
export const valueOf = (word: Pick<Word, 'parts' | 'value'>, scope: Scope): string =>
  joined(word, scope, true).replaceAll(BREAK, ' ').replaceAll(EMPTY, '');

function joined(word: Pick<Word, 'parts' | 'value'>, scope: Scope, isQuoted: boolean): string {
  return word.parts?.map((part) => textOf(part, scope, isQuoted)).join('') ?? word.value;
}

function textOf(part: WordPart, scope: Scope, isQuoted: boolean): string {
  const split = (text: string) => (isQuoted ? text : text.replaceAll(/\s+/g, BREAK));
  switch (part.type) {
    case 'Literal':
      return part.value;
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return EMPTY + part.value;
    case 'DoubleQuoted': {
      const keeps = /^"\$(?:@|\{@\})"$/.test(part.text) ? '' : EMPTY;
      return keeps + joined({ parts: part.parts, value: '' }, scope, true);
    }
    case 'SimpleExpansion':
      return split(variable(part.text.slice(1), scope) ?? '');
    case 'ParameterExpansion': {
      const { parameter, operation, prefix, index } = part;
      const value = variable(parameter, scope);
      if (prefix !== undefined || index !== undefined) break;
      if (operation === undefined) return split(value ?? '');
      if (operation.type !== 'Default') break;
      const { operator, operand } = operation;
      const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
      if (operator.endsWith('+')) return isSet ? split(valueOf(operand, scope)) : '';
      if (!isSet && operator.endsWith('?')) throw new CommandError(`${parameter} is not set`);
      if (!isSet && operator.endsWith('=')) scope.assign(parameter, valueOf(operand, scope));
      return split(isSet ? value : valueOf(operand, scope));
    }
    case 'CommandExpansion': {
      const [name, argument = ''] = simpleWords(part.script, scope) ?? [];
      if (name === 'pwd') return scope.cwd;
      // As the user `node`, an entry point skips its chown and does not start itself again.
      if (name === 'id' && /^-[ug]$/.test(argument)) return '1000';
      if (name === 'whoami') return 'node';
      if (name === 'dirname') return posix.dirname(argument);
      break;
    }
    case 'Glob':
    case 'BraceExpansion':
      return part.text;
    default:
  }
  return UNKNOWN + part.text.replaceAll(UNKNOWN, '') + UNKNOWN;
}

function variable(name: string, { env, params, cwd }: Scope): string | undefined {
  if (name === '@' || name === '*') {
    return params.length > 1 ? EMPTY + params.slice(1).join(BREAK + EMPTY) : '';
  }
  if (name === '#') return String(Math.max(0, params.length - 1));
  if (name === '?') return '0';
  if (name === 'PWD') return cwd;
  return /^\d+$/.test(name) ? params[Number(name)] : own(env, name);
}

export function argumentsOf({ name, args }: Command, scope: Scope): string[] {
  return [...(name === undefined ? [] : [name]), ...args].flatMap((word) => {
    if (word.type === 'Word') return wordsOf(word, scope);
    if (word.value.type === 'Word') return [`${word.name}=${valueOf(word.value, scope)}`];
    throw new CommandError('arrays need a real shell');
  });
}

function simpleWords(script: ParsedScript | undefined, scope: Scope): string[] | null {
  const [first, second] = script?.commands ?? [];
  const isSimple = first?.command.type === 'Command' && second === undefined;
  return isSimple ? argumentsOf(first.command, scope) : null;
}

/**
 * The words of a Compose `command` that is one text. Compose removes quotes and expands nothing.
 * Null if a quote is not closed.
 */
export function splitWords(line: string): string[] | null {
  // With all other special characters escaped, the shell's parser sees one simple command.
  const escaped = line.replaceAll(
    /'[^']*'|"(?:[^"\\]|\\[^])*"|\\[^]|[$`&|;<>(){}#]|\s/g,
    (token) => {
      if (token.startsWith('"')) return token.replaceAll(/\\[^]|[$`]/g, (s) => s.padStart(2, '\\'));
      return token.length > 1 ? token : token.trim() === '' ? ' ' : `\\${token}`;
    },
  );
  const script = parse(`: ${escaped}`);
  if ((script.errors ?? []).length > 0) return null;
  const [first] = script.commands;
  return first?.command.type === 'Command'
    ? first.command.args.map((word) => (word.type === 'Word' ? word.value : word.text))
    : null;
}

/** The reverse: one line that a shell splits into these words. */
export const joinWords = (words: readonly string[]): string =>
  words
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');
