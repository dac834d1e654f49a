/** Colours and symbols, if the terminal supports them. */
import { styleText } from 'node:util';
import type { Paint } from '../../support/io/index.ts';
import type { Io } from './io.ts';

/** `color` is from --color or --no-color. Without it Node decides, whose output is beside ours. */
export function paintFor({ env, out }: Io, color: boolean | undefined): Paint {
  const isColored =
    color ??
    ((out.isTty || env['FORCE_COLOR'] !== undefined) &&
      process.getBuiltinModule('node:tty').WriteStream.prototype.hasColors(env));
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
