/** From the text of a scenario to a scenario that can run, by the names that everybody knows. */
import { basename, dirname } from 'node:path';
import { loadScenario, prepare, PROGRAMS, type Catalogue } from '../scenario/index.ts';
import { openRepeatable } from './repeatable.ts';
import { catalogueFor, movedText, withServices } from '../registry/index.ts';
import type { Opened, Subject } from './subject.ts';

/**
 * Reads and checks a scenario. `file` is the name under which problems are reported, and where a
 * user's own modules are looked for.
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
  // Programs stay what they are, wherever they are named from: they are bundled once.
  if (isMoved && scenario.protocol !== PROGRAMS) return openScenario(here, basename(file), known);
  const open: Subject = {
    text: here,
    file: isMoved ? basename(file) : file,
    scenario,
    catalogue,
    remarks: [],
    prepare: (seed) => prepare(scenario, { seed, catalogue }),
  };
  if (!catalogue.protocols.has(PROGRAMS)) return { ok: true, open };
  return openRepeatable(open, async () => {
    const others = await catalogueFor(text, file, known);
    return {
      ...open,
      catalogue: others,
      prepare: (seed) => prepare(scenario, { seed, catalogue: others }),
    };
  });
}
