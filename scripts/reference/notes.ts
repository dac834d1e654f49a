/** The kinds of notes that each built-in protocol declares. */
import { catalogue } from '../../sim/load/registry/index.ts';
import { table } from './markdown.ts';

const INTRODUCTION =
  'A [note](../own-protocol.md#notes) says what a node has decided, and why. ' +
  "A scenario's `shows` can name these kinds.";

export function noteKinds(): string {
  const namesByTable = new Map<string, string[]>();
  for (const [name, entry] of catalogue.protocols) {
    const kinds = Object.entries(entry.create([]).notes ?? {});
    if (kinds.length === 0) continue;
    const rows = kinds.map(([kind, description]) => [`\`${kind}\``, description]);
    const text = table(['kind', 'decision'], rows);
    namesByTable.set(text, [...(namesByTable.get(text) ?? []), name]);
  }
  const sections = [...namesByTable].map(([text, names]) => `## ${names.join(', ')}\n\n${text}`);
  return [INTRODUCTION, ...sections].join('\n\n');
}
