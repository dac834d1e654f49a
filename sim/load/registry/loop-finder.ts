/**
 * Finds the line of a loop that a time limit has ended. A handler changes its state in place, so it
 * cannot be called again under a profiler. Instead one runs all the time, and takes few samples.
 */
import type { Profiler, Session } from 'node:inspector';
import { findSourceMap, type SourceOrigin } from 'node:module';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getCallSites } from 'node:util';

const INTERVAL_US = 100_000;
/** Samples have no column. The last source mapping on a line belongs to that line's own code. */
const LAST_COLUMN = 10_000;
const OF_OTHERS = /^(?:node:|$)|[\\/]node_modules[\\/]/;

export class LoopFinder {
  private readonly session: Session;

  constructor(session: Session) {
    this.session = session;
    this.session.connect();
    this.session.post('Profiler.enable');
    this.session.post('Profiler.setSamplingInterval', { interval: INTERVAL_US });
    this.session.post('Profiler.start');
  }

  /** The file and line of the user's innermost function that has run for most of the last `ms`. */
  placeOfLoop(ms: number): string | null {
    let profile = null as Profiler.Profile | null;
    this.session.post('Profiler.stop', (_error, result) => (profile = result?.profile ?? null));
    this.session.post('Profiler.start');
    if (profile === null) return null;
    const stack = busiestStack(profile, ms);
    // The user's test is on the stack too, outside the script that has the time limit.
    const begin = stack.findLastIndex(({ callFrame }) => callFrame.url.startsWith('evalmachine'));
    const innermost = stack.slice(begin + 1).findLast(({ callFrame }) => isOfUser(callFrame.url));
    return innermost === undefined ? null : placeOf(innermost);
  }
}

/** Schism runs from its sources or from one bundle, and need not lie in `node_modules`. */
function isOfUser(url: string): boolean {
  const ownScript = getCallSites(1, { sourceMap: false })[0]?.scriptName ?? '';
  const isOurs = url.startsWith(new URL('../../', import.meta.url).href) || url.endsWith(ownScript);
  return !isOurs && !OF_OTHERS.test(url);
}

/** The calls, from the outermost, that are on the stack in most of the latest samples. */
function busiestStack(profile: Profiler.Profile, ms: number): Profiler.ProfileNode[] {
  const { nodes, samples = [], timeDeltas = [] } = profile;
  const parents = new Map(
    nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id])),
  );
  const counts = new Map<number, number>();
  let count = 0;
  for (let i = samples.length - 1, agoUs = 0; i >= 0 && agoUs < 1000 * ms; i--, count++) {
    agoUs += timeDeltas[i] ?? 0;
    for (let id = samples[i]; id !== undefined; id = parents.get(id)) {
      counts.set(id, (counts.get(id) ?? 0) + 1);
    }
  }
  // A node comes after its parent in the list.
  return nodes.filter(({ id }) => (counts.get(id) ?? 0) * 2 > count);
}

function placeOf({ callFrame, positionTicks = [] }: Profiler.ProfileNode): string {
  const { url, lineNumber, columnNumber } = callFrame;
  const [busiest] = positionTicks.toSorted((a, b) => b.ticks - a.ticks);
  const map = findSourceMap(url);
  // A function without samples of its own is located by its start. So is one of tsx, which writes
  // a whole file on one line.
  const isByLine = busiest !== undefined && (map === undefined || busiest.line > lineNumber + 1);
  const [line, column] = isByLine
    ? [busiest.line, LAST_COLUMN]
    : [lineNumber + 1, columnNumber + 1];
  const origin: Partial<SourceOrigin> = map?.findOrigin(line, column) ?? {};
  const path = url.startsWith('file:') ? fileURLToPath(url) : url.replace(/\?.*/, '');
  return `${relative('.', path)}:${origin.lineNumber ?? line}`;
}
