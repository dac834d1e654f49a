/** The page's entry point. Loads the embedded traces, or fetches them from the server. */
import { render } from 'preact';
import { usualSetup } from '../live/protocols.ts';
import { parseHash } from '../model/permalink.ts';
import type { PageSource, PageTrace } from '../model/source.ts';
import { keepUrlUpdated, restoreFromUrl, restorePage } from './address.ts';
import { App } from './app.tsx';
import { openPane, problem, show, panes, source } from './app-state.ts';
import { begin } from './lesson-state.ts';
import type { TracePane } from './pane.ts';
import { addSharedStyle } from './shared-style.ts';
import { LinkNotice } from './stage/copy-link.tsx';
import { begin as beginLive } from './stage/live-state.ts';
import { jumpTo, openStage } from './stage/playhead.ts';
import { selectOpeningRow, story } from './story-state.ts';
import { watchSystem } from './theme.ts';

function readSource(): PageSource {
  const text = document.getElementById('schism-source')?.textContent ?? 'null';
  return (JSON.parse(text) as PageSource | null) ?? { traces: [] };
}

async function bytesOf({ data, url }: PageTrace): Promise<Uint8Array> {
  if (url !== undefined) {
    const answer = await fetch(url + location.search, { cache: 'no-store' });
    return new Uint8Array(await answer.arrayBuffer());
  }
  const stream = new Blob([unpacked(data ?? '')])
    .stream()
    .pipeThrough(new DecompressionStream('gzip'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

function unpacked(base64: string): Uint8Array<ArrayBuffer> {
  // Newer browsers decode base64 natively. The fallback takes a second for a long trace.
  const native = Uint8Array as { fromBase64?: (text: string) => Uint8Array<ArrayBuffer> };
  if (native.fromBase64 !== undefined) return native.fromBase64(base64);
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/** Loads the user's own module. Its panel is needed before the first state is shown. */
function run(script: string): void {
  const element = document.createElement('script');
  element.textContent = script;
  document.head.append(element);
}

async function load(given: PageSource): Promise<void> {
  const opened: TracePane[] = [];
  for (const trace of given.traces) {
    const one = openPane(trace.name, await bytesOf(trace), trace);
    if (one !== null) opened.push(one);
  }
  const [before] = panes.value;
  show(opened);
  const [first] = opened;
  // Keep the cursor position when the trace is reloaded.
  if (before !== undefined && first !== undefined) first.go(before.step.value);
  if (first === undefined) return;
  document.title = `${given.lesson?.title ?? first.name} · Schism`;
  const loading = loadStory(first, given);
  const place = before ?? given.lesson ?? parseHash(location.hash).step;
  if (place === undefined && opened.length === 1) void openAtPoint(first, loading);
}

/** Shows the violation or the end until the story is there, which knows a better step. */
async function openAtPoint(pane: TracePane, loading: Promise<void>): Promise<void> {
  if (pane.store.violation === null) pane.go(pane.store.count - 1);
  const shown = pane.step.value;
  await loading;
  if (pane.step.value === shown && panes.value.at(-1) === pane) selectOpeningRow(pane);
}

/** The server must replay the trace to build its story, so the page loads it in the background. */
async function loadStory(pane: TracePane, given: PageSource): Promise<void> {
  const answer = given.events === undefined ? null : await fetch('story', { cache: 'no-store' });
  const lines = answer === null ? given.story : ((await answer.json()) as PageSource['story']);
  story.value = lines ? { pane, lines } : null;
}

addSharedStyle();
const given = readSource();
source.value = given;
if (given.own !== undefined) run(given.own);
watchSystem();
await load(given);
if (given.lesson !== undefined) {
  begin(given.lesson);
  // The stage plays the events that the first caption tells.
  jumpTo(-1);
  openStage();
}
if (given.live !== undefined) await beginLive(usualSetup(given.live));
const root = document.getElementById('app');
if (root !== null) render(<LinkNotice />, root);
await restorePage();
keepUrlUpdated();
if (root !== null) {
  render(
    <>
      <App />
      <LinkNotice />
    </>,
    root,
  );
}
addEventListener('hashchange', ({ newURL }) => void restoreFromUrl(newURL));
if (given.events !== undefined) {
  new EventSource(given.events).addEventListener('message', () => {
    problem.value = null;
    void load(given);
  });
}
