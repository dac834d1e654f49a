/** Bundles the code of `inside/`, so that it can be evaluated in the realm. */
import { BUILDER_URL, buildInside, pathOf, type Built } from './build-inside.ts';
import { cached, recall, store } from './code/bundle-cache.ts';
import { buildInChild } from './code/child-build.ts';
import type { Insertions } from './coverage/insertions.ts';

/** CommonJS source, and the file name that its stack frames show. */
export interface Bundle {
  readonly code: string;
  readonly file: string;
  /** The source map. */
  readonly map?: string;
  /** Where the code has probes, which the source map does not know. */
  readonly insertions?: Insertions;
  /** The real folders that contain its files. */
  readonly folders?: readonly string[];
}

export interface InsideBundle extends Bundle {
  /** Large parts that few programs need, by name. */
  readonly parts: ReadonlyMap<string, Bundle>;
}

const NAMES = ['index', 'web/streams', 'web/fetch', 'math/library'];

export async function bundleInside(): Promise<InsideBundle> {
  const codes = NAMES.map((name) => cached(pathOf(name), () => buildInside(name)));
  return joined(await Promise.all(codes));
}

export function bundleInsideNow(): InsideBundle {
  const known = NAMES.map((name) => recall(pathOf(name)));
  if (known.every((code) => typeof code === 'string')) return joined(known);
  const began = Date.now();
  const calls = NAMES.map((name) => [name]);
  const built = buildInChild(BUILDER_URL, 'buildInside', calls) as Built[];
  for (const [i, name] of NAMES.entries()) store(pathOf(name), built[i] as Built, () => began);
  return joined(built.map(({ value }) => value));
}

function joined(codes: readonly string[]): InsideBundle {
  const bundleAt = (i: number): Bundle => ({ code: codes[i] ?? '', file: `schism:${NAMES[i]}` });
  const parts = { streams: bundleAt(1), fetch: bundleAt(2), math: bundleAt(3) };
  return { ...bundleAt(0), parts: new Map(Object.entries(parts)) };
}
