/** The settings that the canvases depend on: theme, window size and reduced motion. */
import { signal } from '@preact/signals';
import { THEME_KEY } from '../model/remembered.ts';
import { recall, remember } from './storage.ts';

const stored = recall(THEME_KEY);

/** `auto` follows the system. The choice holds for the other pages of a course too. */
export const theme = signal<'auto' | 'light' | 'dark'>(
  stored === 'light' || stored === 'dark' ? stored : 'auto',
);
/** Incremented when the colour scheme changes, so that canvases are redrawn. */
export const repaint = signal(0);
export const windowSize = signal({ width: innerWidth, height: innerHeight });
export const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

export function watchSystem(): void {
  addEventListener('resize', () => {
    windowSize.value = { width: innerWidth, height: innerHeight };
  });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => repaint.value++);
  theme.subscribe((value) => {
    document.documentElement.dataset['theme'] = value;
    repaint.value++;
  });
}

const NEXT = { auto: 'light', light: 'dark', dark: 'auto' } as const;

export function nextTheme(): void {
  theme.value = NEXT[theme.value];
  remember(THEME_KEY, theme.value);
}
