/** The canvas colours, read from the current style sheet. */
import { repaint } from '../theme.ts';

export interface Colours {
  readonly ink: string;
  readonly faint: string;
  readonly line: string;
  readonly paper: string;
  readonly accent: string;
  readonly bad: string;
  readonly good: string;
  readonly warn: string;
  readonly cursor: string;
  readonly cut: readonly string[];
}

/** Cached until the theme changes, because `getComputedStyle` forces a style recalculation. */
let known: { readonly repaint: number; readonly colours: Colours } | null = null;

export function coloursOf(element: Element): Colours {
  if (known?.repaint === repaint.value) return known.colours;
  known = { repaint: repaint.value, colours: coloursIn(element) };
  return known.colours;
}

function coloursIn(element: Element): Colours {
  const style = getComputedStyle(element);
  const get = (name: string) => style.getPropertyValue(`--${name}`).trim();
  return {
    ink: get('ink'),
    faint: get('faint'),
    line: get('line'),
    paper: get('paper'),
    accent: get('accent'),
    bad: get('bad'),
    good: get('good'),
    warn: get('warn'),
    cursor: get('cursor'),
    cut: [get('cut-a'), get('cut-b'), get('cut-c')],
  };
}
