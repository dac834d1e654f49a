/**
 * The shape of a shrunk run: which kinds of faults it needs. Who, when and how often differ between
 * runs of one error, and so does the event at which it shows.
 */
import { list } from '../../faults/index.ts';
import type { Attempt } from '../searching/index.ts';

/**
 * Faults that do what no order of events can. Cuts, losses and pauses are not among them: a shrunk
 * run may as well leave a message undelivered.
 */
const needs: Readonly<Record<string, readonly string[]>> = {
  'a crash': ['crash', 'kill', 'stop'],
  'a lost disk': ['wipe'],
  'a faulty disk': ['disk'],
  'a repeated message': ['repeat', 'duplicate', 'replay-old'],
  'a broken connection': ['break'],
  'a wrong clock': ['clock-step', 'clock-drift'],
  'an upgrade': ['upgrade'],
  'a lie': ['byzantine', 'lie', 'amnesia', 'twin'],
};

export function shapeOf({ shrunk }: Attempt): string {
  if (shrunk === null) return 'could not be shrunk';
  const kinds = new Set<unknown>(shrunk.steps.map(({ fault }) => fault?.['kind']));
  const needed = Object.entries(needs).filter(([, some]) => some.some((kind) => kinds.has(kind)));
  if (needed.length === 0) return 'needs at most delay or loss';
  return `needs ${list(needed.map(([words]) => words))}`;
}
