/** Turns the text of a scenario into a runnable subject. */
import { basename, dirname } from 'node:path';
import { loadScenario, nodeKindOf, prepare, PROGRAMS, type Catalogue } from '../scenario/index.ts';
import { openRepeatable } from './repeatable.ts';
import { catalogueFor, movedText, withServices } from '../registry/index.ts';
import type { Opened, Subject } from './subject.ts';

/**
 * Reads and validates a scenario. `file` appears in error messages, and paths to the user's modules
 * are relative to it.
 */
export async function openScenario(
  written: string,
  file: string,
  known: Catalogue,
): Promise<Opened> {
  const text = await withServices(written, file);
  if (typeof text !== 'string') return { ok: false, problems: text };
  const catalogue = await catalogueFor(text, file, known);
  const loaded = loadScenario(text, { file, catalogue });
  if (!loaded.ok) return loaded;
  const here = movedText(text, dirname(file), '.');
  const isMoved = here !== text;
  const { scenario } = loaded;
  // Rewriting the paths does not change the programs, so they need not be bundled again.
  if (isMoved && scenario.protocol !== PROGRAMS) return openScenario(here, basename(file), known);
  const open: Subject = {
    text: here,
    file: isMoved ? basename(file) : file,
    scenario,
    catalogue,
    remarks: [],
    prepare: (seed) => prepare(scenario, { seed, catalogue }),
  };
  if (nodeKindOf(open).fingerprint === undefined) return { ok: true, open };
  return openRepeatable(open, async () => {
    const others = await catalogueFor(text, file, known);
    return {
      ...open,
      catalogue: others,
      prepare: (seed) => prepare(scenario, { seed, catalogue: others }),
    };
  });
}
