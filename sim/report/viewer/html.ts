/** Writes HTML reports: the built viewer with traces embedded. */
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { maskedValue } from '../../support/io/index.ts';
import { pageOnDemand } from '../../support/package/index.ts';
import type { PageSource, PageTrace } from './model/source.ts';
import { maskedTrace } from './masked.ts';
import { lastEvents } from './last-events.ts';
import { openStore } from './model/store.ts';
import { withStates } from './with-states.ts';

/** Whether the viewer's page exists. A checkout builds it first. */
export const isBuilt = (): boolean => existsSync(pageOnDemand('viewer'));

const EMPTY = /(<script id="schism-source" type="application\/json">)\s*null\s*(<\/script>)/;

const SCRIPT = /<script type="module"[^>]*>(.*?)<\/script>/s;

const builtPage = (): string => readFileSync(pageOnDemand('viewer'), 'utf8');

/** Embeds `source` in the viewer, or in `page`. Throws if the viewer has not been built. */
export function pageOf(source: PageSource, page: string = builtPage()): string {
  const masked = source.story ? { ...source, story: maskedValue(source.story) } : source;
  const json = scriptJson(masked);
  return page.replace(EMPTY, (_all, open: string, close: string) => `${open}${json}${close}`);
}

export interface SplitViewer {
  /** For `pageOf`. It loads the script from a file beside it. */
  readonly page: string;
  readonly script: string;
}

/**
 * The viewer with its script in the file `name`, so that many pages can share it. A page on a disk
 * may not load a module, so the script is a classic one.
 */
export function splitViewer(name: string): SplitViewer {
  const built = builtPage();
  const [, module = ''] = SCRIPT.exec(built) ?? [];
  const page = built
    .replace(SCRIPT, `<script defer src="${name}"></script>`)
    .replace('script-src ', "script-src 'self' file: ");
  return { page, script: `'use strict';\n(async () => {\n${module}\n})();\n` };
}

/** JSON for a script element, in which only "<" can end the text early. */
export function scriptJson(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', String.raw`\u003c`);
}

/** Prepares a trace for embedding: takes its usable part, and applies gzip and base64. */
export function embedded(path: string, bytes: Uint8Array, opened = openStore(bytes)): PageTrace {
  const { problem } = opened;
  const store = opened.store && (withStates(opened.store) ?? opened.store);
  const held = store === null ? bytes : maskedTrace(lastEvents(store.bytes));
  // Loaded lazily, because most commands do not need it.
  const { gzipSync } = process.getBuiltinModule('node:zlib');
  const data = gzipSync(held).toString('base64');
  return { name: basename(path), data, isChecked: store !== null, ...(problem && { problem }) };
}
