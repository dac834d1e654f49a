/** `schism view`: serves the viewer, or writes it as an HTML file. */
import { resolve } from 'node:path';
import { isForeignFile, learnSecretsOf } from '../../load/registry/index.ts';
import { printable } from '../../support/values/index.ts';
import { moduleNamedIn, stateMachineIn } from '../../scenario/index.ts';
import { embedded, openStore, pageOf } from '../../report/viewer/index.ts';
import { ExitCode, isFile, quoted, readBytes, UsageError, writeWhole } from '../terminal/index.ts';
import type { Session } from '../terminal/index.ts';
import { catalogueOf, replayStory, pageStory } from '../../report/index.ts';
import { wholeRunOf } from '../../trace/index.ts';
import { restorer, wholeStore } from './restorer.ts';
import type { ViewFlags } from './flags.ts';
import { requirePage } from './built-page.ts';
import { authorizeCode, nearestTraces, readTraceBytes, unusableTrace } from '../input/index.ts';

/** Resolves to the exit code once the file is written or the server is stopped. */
export async function viewCommand(
  paths: readonly string[],
  flags: ViewFlags,
  session: Session,
): Promise<ExitCode> {
  rejectConflictingFlags(paths, flags);
  if (flags.live !== undefined) {
    const { liveCommand } = await import('./live.ts');
    return liveCommand(flags, session);
  }
  if (flags.lessons !== undefined && flags.lessons !== false) {
    const { lessonCommand } = await import('./lessons.ts');
    return lessonCommand(flags, session);
  }
  if (flags.html?.endsWith('.msgpack') === true && (paths.length === 0 || isFile(flags.html))) {
    const page = quoted(flags.html.replace(/msgpack$/, 'html'));
    const traces = [flags.html, ...paths].map(quoted).join(' ');
    const right = `${session.call} view --html ${page} ${traces}`;
    throw new UsageError(`--html: name the HTML file before the trace: ${right}`);
  }
  if (paths.length === 0 || paths.length > 2) {
    const nearest = nearestTraces(paths, `${session.call} view`);
    throw new UsageError(`name one trace to view, or two to compare${nearest}`);
  }
  requirePage();
  const files = paths.map((path) => open(path, session));
  if (flags.story === true)
    for (const { store } of files) await authorizeCode(store, flags, session);
  const own = await ownModuleIn(
    files.map(({ store }) => store.header.scenario.text),
    flags,
    session,
  );
  // The env files are read even if no code may run, because a trace up to 0.14.0 has their values.
  for (const { store } of files) {
    await learnSecretsOf(store.header.scenario.text, store.header.scenario.file);
  }
  const source = { replay: replayCommand(paths, session), ...own };
  const story = await storyOf(paths, flags, session, files[0]?.store.bytes);
  const consent = { ...flags, runsCode: flags.story };
  if (flags.html === undefined) {
    const { serve } = await import('./server.ts');
    const { forksOf } = await import('./forks.ts');
    const forks = await forksOf(
      paths,
      files.map(({ store }) => store.header),
      flags,
      session,
    );
    const restored = restorer(consent, session);
    for (const { path, store } of files)
      if (store.header.states === false || wholeRunOf(store) !== null) await restored(path);
    return serve(paths, { ...source, story, forks, restored }, flags, session);
  }
  const traces = [];
  for (const { path, store: stored, problem } of files) {
    const store = await wholeStore(path, stored, consent, session);
    traces.push(embedded(path, store.bytes, { store, problem }));
  }
  writeWhole(flags.html, 'page', pageOf({ traces, ...source, story: story() }), paths);
  session.io.print(`${flags.html}\n`);
  return ExitCode.ok;
}

/**
 * Returns a function that gives the story of the trace's current content. If the trace stores
 * none, its run is repeated. A user's code runs only with `--story`.
 */
async function storyOf(
  paths: readonly string[],
  flags: ViewFlags,
  { io }: Session,
  read?: Uint8Array,
) {
  const [path = ''] = paths;
  // The file can change only while it is being served.
  const kept = flags.html === undefined ? undefined : read;
  const bytes = () => kept ?? readBytes(path, io, '.msgpack');
  const catalogue = flags.story === true ? await catalogueOf(bytes()) : undefined;
  return () => {
    if (paths.length > 1 || !isFile(path)) return null;
    const content = bytes();
    const footer = openStore(content).store?.footer ?? null;
    const storyData = (wholeRunOf({ footer }) ?? footer)?.story ?? replayStory(content, catalogue);
    return storyData && pageStory(storyData, content);
  };
}

/** Rejects options that would otherwise be silently ignored. */
function rejectConflictingFlags(paths: readonly string[], flags: ViewFlags): void {
  const { html, port, lessons = false } = flags;
  const problems: string[] = [];
  if (html !== undefined && port !== undefined) {
    problems.push('--port: cannot be combined with --html; remove one of them');
  }
  if (lessons === true && html !== undefined) {
    problems.push('--html: name the lesson to write: --lessons <id>, or --lessons all');
  }
  if (lessons !== false && paths.length > 0) {
    problems.push(`--lessons: a lesson has its own trace; remove ${paths.join(' ')}`);
  }
  if (flags.live !== undefined && (lessons !== false || paths.length > 0)) {
    problems.push('--live: a live cluster has its own run; remove the trace or --lessons');
  }
  if (flags.solution !== undefined && typeof lessons !== 'string') {
    problems.push('--solution: name the lesson that has the challenge: --lessons <id>');
  }
  if (flags.solution !== undefined && (html ?? port) !== undefined) {
    problems.push('--solution: it makes no page; remove --html and --port');
  }
  if (paths.includes('-'))
    problems.push('-: the viewer cannot read standard input; name a trace file');
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
}

/** A damaged trace causes a warning, and its intact part is shown. */
function open(path: string, session: Session) {
  const { store, problem } = openStore(readTraceBytes(path, session, 'view'));
  if (store === null) throw unusableTrace(path, problem, session);
  if (problem !== null) session.io.note(`${path}: ${problem}\n`);
  return { path, store, problem };
}

/**
 * Bundles the user's protocol for the viewer, if a scenario names one. Paths are relative to the
 * working directory.
 */
async function ownModuleIn(
  scenarios: readonly string[],
  { allowOutside }: ViewFlags,
  { io }: Session,
): Promise<{ own?: string }> {
  const name = scenarios
    .map((text) => moduleNamedIn(text) ?? stateMachineIn(text))
    .find((one) => one !== null);
  if (name === undefined || name === null) return {};
  if (allowOutside !== true && isForeignFile(resolve(name))) {
    io.note(
      `${printable(name)} is outside this project: add --allow-outside to include it in the ` +
        'viewer\n',
    );
    return {};
  }
  const { ownScript } = await import('../../report/viewer/index.ts');
  const { script, note } = await ownScript(name);
  if (script !== null) return { own: script };
  io.note(`${note}\n`);
  return {};
}

function replayCommand(paths: readonly string[], { call }: Session): string {
  return `${call} replay ${quoted(paths[0] ?? '')}`;
}
