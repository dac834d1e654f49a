/** Turns the text of a scenario into a runnable subject. */
import { basename, dirname } from 'node:path';
import { FAULTY_SHARE } from '../../faults/index.ts';
import { Draft, nodeKindOf, PROGRAMS, setting } from '../../scenario/index.ts';
import type { Catalogue } from '../../scenario/index.ts';
import { completeText, type Completing } from './complete.ts';
import { openRepeatable } from './repeatable.ts';
import { catalogueFor, movedDraft, withSecrets, withServices } from '../registry/index.ts';
import { isScenarioFile, mayStateSecrets, sourcesOf } from '../registry/index.ts';
import { relativePath } from '../../support/io/index.ts';
import { changed, draftOf, readSubject, withDraft, withFields } from './subject.ts';
import type { Opened, Subject } from './subject.ts';

/**
 * Reads and validates a scenario. `file` appears in error messages, and paths to the user's modules
 * are relative to it. A server that would miss most faults gets a `ready` in the scenario's text.
 */
export async function openScenario(
  stored: string,
  file: string,
  known: Catalogue,
  purpose: Pick<Completing, 'isForRun'> = {},
): Promise<Opened> {
  const text = await withSecrets(stored, file);
  const opened = await openText(text, file, known, (written, options) =>
    completeText(written, { ...options, ...purpose }),
  );
  const late = opened.ok ? lateServersOf(opened.open) : new Map<string, number>();
  if (late.size === 0) return namingFile(opened, file);
  // Programs may share a YAML anchor, so the whole section is written anew.
  const draft = Draft.of(text);
  const programs = withReady((draft.at('programs') ?? {}) as Record<string, object>, late);
  return namingFile(await openAsWritten(draft.with(setting({ programs })).text, file, known), file);
}

/** What is saved of a scenario lacks its secrets, so it names the file that has them. */
function namingFile(opened: Opened, file: string): Opened {
  if (!opened.ok || opened.open.scenario.test !== undefined || !isScenarioFile(file)) return opened;
  const { open } = opened;
  if (!mayStateSecrets(open.text) || sourcesOf(draftOf(open)).size === 0) return opened;
  return { ok: true, open: changed(open, setting({ test: { file: relativePath('.', file) } })) };
}

/** The port of each server that runs must wait for. Times that a scenario states never move. */
export function lateServersOf(subject: Subject): ReadonlyMap<string, number> {
  const { scenario, catalogue } = subject;
  const { lateServers } = catalogue.protocols.get(scenario.protocol) ?? {};
  const { faults, random_faults: random, schedule, duration } = scenario;
  if (lateServers === undefined || faults.length + schedule.length > 0 || random) return new Map();
  return lateServers(subject.prepare('1').world, scenario, duration * FAULTY_SHARE);
}

export function withReady<Program>(
  programs: Readonly<Record<string, Program>>,
  ports: ReadonlyMap<string, number>,
): Record<string, Program> {
  const late = [...ports].map(([name, port]) => [name, { ...programs[name], ready: { port } }]);
  return { ...programs, ...(Object.fromEntries(late) as Record<string, Program>) };
}

/**
 * For a text that must give the same runs as before: that of a trace, or of another thread.
 * `skipsCheck` leaves out the runs that check that the programs are deterministic.
 */
export function openAsWritten(
  text: string,
  file: string,
  known: Catalogue,
  { skipsCheck = false } = {},
): Promise<Opened> {
  return openText(text, file, known, (same) => same, skipsCheck);
}

async function openText(
  written: string,
  file: string,
  known: Catalogue,
  complete: typeof completeText,
  skipsCheck = false,
): Promise<Opened> {
  const served = await withServices(written, file);
  if (typeof served !== 'string') return { ok: false, problems: served };
  const catalogue = await catalogueFor(served, file, known);
  const text = complete(served, { file, catalogue });
  if (typeof text !== 'string') return { ok: false, problems: text };
  const draft = Draft.of(text);
  const read = readSubject(draft, file, catalogue);
  if (!read.ok) return read;
  const here = movedDraft(draft, dirname(file), '.');
  const name = here === draft ? file : basename(file);
  const { scenario } = read.open;
  // Rewriting the paths does not change the programs, so they need not be bundled again.
  if (here !== draft && scenario.protocol !== PROGRAMS)
    return openAsWritten(here.text, name, known);
  const open = withFields(read.open, withDraft({ file: name }, here));
  return skipsCheck || !nodeKindOf(open).isCheckedByReplay
    ? { ok: true, open }
    : openRepeatable(open);
}
