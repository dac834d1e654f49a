/** Finds the lessons that `--lessons` names: a teacher's, a shipped lesson, or the course. */
import { readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { lessonEntry, lessonsIn, type LessonEntry } from '../../report/viewer/index.ts';
import { hint } from '../../scenario/index.ts';
import { packageRoot } from '../../support/package/index.ts';
import { printable } from '../../support/values/index.ts';
import { inputErrorOf, openEach, scenarioText, type Attempt } from '../input/index.ts';
import { codeOf, isFile, isFolder, UsageError, type Session } from '../terminal/index.ts';

/** The name that opens the shipped course at its index. */
export const COURSE = 'all';

export type FoundLessons =
  | { readonly kind: 'file' | 'shipped' | 'course'; readonly entries: readonly LessonEntry[] }
  | { readonly kind: 'folder'; readonly entries: readonly LessonEntry[]; readonly name: string };

const ENDINGS = ['', '.yaml', '.yml'];
const YAML = /\.ya?ml$/i;
/** A file with a syntax error must be reported too, so this does not parse it. */
const LESSON_KEY = /^(?:[^#\n]*[{,])?[ \t]*["']?lesson["']? *:/m;

let shipped: Promise<LessonEntry[]> | undefined;

/** In the order of the course. They are read once, because one command may need them repeatedly. */
export function shippedLessons(): Promise<LessonEntry[]> {
  shipped ??= lessonsIn(fileURLToPath(new URL('scenarios', packageRoot())));
  return shipped;
}

/** What is on the disk comes before a shipped lesson of the same name. */
export async function findLessons(name: string, session: Session): Promise<FoundLessons> {
  if (isFolder(name) && !(await isOutputFolder(name))) {
    const entries = await openLessons(lessonFiles(name, session), name, session);
    return { kind: 'folder', entries, name: basename(resolve(name)) };
  }
  const file = ENDINGS.map((ending) => name + ending).find((path) => isFile(path));
  if (file === undefined || (await isPlainScenario(name, file, session))) {
    if (name === COURSE) return { kind: 'course', entries: await shippedLessons() };
    return { kind: 'shipped', entries: [await shippedLesson(name)] };
  }
  return { kind: 'file', entries: await openLessons([file], dirname(file), session) };
}

/** As after `--lessons figure-8 --html figure-8/index.html`, which must work a second time. */
async function isOutputFolder(name: string): Promise<boolean> {
  return yamlFiles(name).length === 0 && isShipped(name);
}

/** A `figure-8.yaml` without a lesson does not hide the shipped `figure-8`. */
async function isPlainScenario(name: string, file: string, session: Session): Promise<boolean> {
  const isPath = name !== basename(name);
  return !isPath && !LESSON_KEY.test(scenarioText(file, session)) && isShipped(name);
}

async function isShipped(name: string): Promise<boolean> {
  if (name === COURSE) return true;
  return (await shippedLessons()).some(({ id }) => id === name || basename(id) === name);
}

async function shippedLesson(name: string): Promise<LessonEntry> {
  const all = await shippedLessons();
  // The folder of an id is optional.
  const ids = all.map(({ id }) => (name.includes('/') ? id : basename(id)));
  const entry = all[ids.indexOf(name)];
  if (entry !== undefined) return entry;
  const advice = YAML.test(name) ? '' : hint(name, ids, 'the shipped lessons are');
  throw new UsageError(
    `there is no lesson "${printable(name)}", and no such file or folder${advice}`,
  );
}

function lessonFiles(folder: string, session: Session): string[] {
  const all = yamlFiles(folder);
  const files = all.filter((file) => LESSON_KEY.test(scenarioText(file, session)));
  if (files.length === 0) {
    throw new UsageError(`${printable(folder)}: no .yaml file in this folder has a "lesson"`);
  }
  for (const file of all) {
    if (!files.includes(file)) session.io.note(`${printable(file)}: skipped, it has no "lesson"\n`);
  }
  return files;
}

/** In the order of their names, with 2 before 10. */
function yamlFiles(folder: string): string[] {
  return itemsIn(folder)
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
    .flatMap((item) => {
      const path = join(folder, item.name);
      if (item.isDirectory()) return yamlFiles(path);
      return YAML.test(path) ? [path] : [];
    });
}

function itemsIn(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    throw new UsageError(`cannot read the folder ${printable(folder)}: ${codeOf(error)}`);
  }
}

async function openLessons(files: readonly string[], folder: string, session: Session) {
  const entries: LessonEntry[] = [];
  const failed: Attempt[] = [];
  for (const attempt of await openEach(files, session)) {
    if (!('open' in attempt)) {
      failed.push(attempt);
      continue;
    }
    const { file, open } = attempt;
    const path = relative(dirname(resolve(folder)), file).replaceAll('\\', '/');
    const entry = lessonEntry(path.replace(YAML, ''), file, open);
    const refusal = `${printable(file)}: it has no "lesson"; add one with title, level and beats`;
    if (entry === null) failed.push({ file, refusal });
    else entries.push(entry);
  }
  if (failed.length > 0) throw inputErrorOf(failed);
  return entries;
}
