/** Colours and signs, where they can be shown. */
import { styleText } from 'node:util';
import type { Paint } from '../../io/index.ts';
import type { Io } from './io.ts';

/**
 * `color`: what --color or --no-color says, undefined when neither is given; then FORCE_COLOR, then
 * NO_COLOR, then whether somebody looks.
 */
export function paintFor({ env, out }: Io, color: boolean | undefined): Paint {
  const isColored = color ?? byEnvironment(env) ?? (out.isTty && env['TERM'] !== 'dumb');
  const paint = (format: Parameters<typeof styleText>[0]) => (text: string) =>
    isColored ? styleText(format, text, { validateStream: false }) : text;
  // The Linux console and old Windows consoles have no such signs.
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

/** In the order and with the words of Node, whose own output stands beside ours. */
function byEnvironment(env: Io['env']): boolean | undefined {
  const force = env['FORCE_COLOR'];
  if (force !== undefined) return ['', '1', 'true', '2', '3'].includes(force);
  // https://no-color.org: set, and not empty.
  return (env['NO_COLOR'] ?? '') === '' ? undefined : false;
}
