/** Colours and symbols, if the terminal supports them. */
import { styleText } from 'node:util';
import type { Paint } from '../../support/io/index.ts';
import type { Io } from './io.ts';

/**
 * Precedence: `color` (from --color or --no-color), FORCE_COLOR, NO_COLOR, and whether the output
 * is a terminal.
 */
export function paintFor({ env, out }: Io, color: boolean | undefined): Paint {
  const isColored = color ?? byEnvironment(env) ?? (out.isTty && env['TERM'] !== 'dumb');
  const paint = (format: Parameters<typeof styleText>[0]) => (text: string) =>
    isColored ? styleText(format, text, { validateStream: false }) : text;
  // These terminals cannot display the Unicode symbols.
  const isPlain = env['TERM'] === 'linux' || env['TERM'] === 'dumb';
  return {
    good: paint('green'),
    bad: paint('red'),
    warn: paint('yellow'),
    dim: paint('dim'),
    bold: paint('bold'),
    yes: isPlain ? '+' : '✓',
    no: isPlain ? 'x' : '✗',
    open: isPlain ? '?' : '○',
  };
}

/** Follows Node's own rules, because Node's output appears beside ours. */
function byEnvironment(env: Io['env']): boolean | undefined {
  const force = env['FORCE_COLOR'];
  if (force !== undefined) return ['', '1', 'true', '2', '3'].includes(force);
  // https://no-color.org: set, and not empty.
  return (env['NO_COLOR'] ?? '') === '' ? undefined : false;
}
