/** The counterexample as a self-contained HTML report, with one timeline per client. */
import { describeOperation } from '../../../invariants/history/index.ts';
import { escapeHtml } from '../../engine/index.ts';
import type { Operation } from '../../history/index.ts';
import { masthead, sharedStyle } from '../../support/look/index.ts';
import { strengthText, type Checked } from './report.ts';
import { spanOf } from './span.ts';

/** At most this many operations outside the conflict are shown. */
const mostContext = 400;

const LEGEND = `<div class="timeline legend" role="group" aria-label="legend">
<div class="conflict">cannot be explained</div><div class="ok">succeeded</div>
<div class="info">outcome unknown</div><div class="fail">failed</div></div>`;

/** Highlights the conflicting operations, and collapses the others. */
export function pageOf(checked: Checked): string {
  const { file, modelName, consistency, result, read } = checked;
  const { counterexample } = result;
  const conflict = new Set(counterexample?.conflict ?? []);
  const part = counterexample?.history.map((operation, place) => ({
    operation,
    position: counterexample.positions[place] ?? -1,
  }));
  const shown = part ?? [];
  const near = nearTo(shown, read.history);
  const context = abridged(near, shown);
  const title = `${file}: ${result.verdict}, ${modelName} ${consistency}`;
  const hints = checked.hint === undefined ? [] : [checked.hint];
  const sentences = [...(counterexample?.because ?? []), ...hints].map(
    (sentence) => `<li>${escapeHtml(sentence)}</li>`,
  );
  const exhausted = result.exhausted === undefined ? '' : ` Reason: ${result.exhausted}.`;
  const folded =
    context.length < near.length
      ? `the first and last of the ${near.length} operations at that time`
      : `${context.length} of ${read.history.length} operations, those at the same time`;
  const strength = strengthText(result);
  const levels = strength === null ? '' : `<p>The ${escapeHtml(strength)}</p>`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)}</title>
<style>${sharedStyle}${style}</style>
${masthead('history')}
<main>
<h1><span class="${result.verdict}">${result.verdict}</span> ${escapeHtml(file)}</h1>
<p>${escapeHtml(modelName)}, ${escapeHtml(consistency)}:
${result.operations} operations.${escapeHtml(exhausted)}</p>
${levels}
${shown.length === 0 ? '' : `<h2>Why the history is invalid</h2>\n<ol>${sentences.join('')}</ol>`}
${shown.length === 0 ? '' : timeline(shown, conflict, checked) + LEGEND}
${context.length === 0 ? '' : details(folded, timeline(context, conflict, checked))}
</main>
</html>
`;
}

function details(summary: string, content: string): string {
  return `<details><summary>The history around it (${summary})</summary>\n${content}</details>`;
}

interface Placed {
  readonly operation: Operation;
  readonly position: number;
}

/** The operations that overlap the time span of the shown ones. */
function nearTo(shown: readonly Placed[], history: readonly Operation[]): Placed[] {
  const operations = shown.map(({ operation }) => operation);
  const from = Math.min(...operations.map(({ invokedAt }) => invokedAt));
  const to = Math.max(...operations.map(({ invokedAt, completedAt }) => completedAt ?? invokedAt));
  return history
    .map((operation, position) => ({ operation, position }))
    .filter(({ operation: { invokedAt, completedAt } }) => {
      return invokedAt <= to && (completedAt ?? Infinity) >= from;
    });
}

/** Leaves out the middle of a long span, except for the shown operations. */
function abridged(near: readonly Placed[], shown: readonly Placed[]): Placed[] {
  const kept = new Set(shown.map(({ position }) => position));
  const half = mostContext / 2;
  return near.filter(
    ({ position }, i) => i < half || i >= near.length - half || kept.has(position),
  );
}

/** An operation of unknown outcome stays open, so its client continues in a new row. */
function rowsOf(placed: readonly Placed[]): Placed[][] {
  const byClient = Map.groupBy(placed, ({ operation }) => operation.client);
  return [...byClient.values()].flatMap((all) => {
    const rows: Placed[][] = [[]];
    for (const one of all) {
      rows.at(-1)?.push(one);
      if (one.operation.completedAt === null) rows.push([]);
    }
    return rows.filter((row) => row.length > 0);
  });
}

/** Times are evenly spaced, because only their order matters. */
function timeline(
  placed: readonly Placed[],
  conflict: ReadonlySet<number>,
  checked: Checked,
): string {
  const moments = [
    ...new Set(
      placed.flatMap(({ operation: { invokedAt, completedAt } }) => [
        invokedAt,
        completedAt ?? invokedAt,
      ]),
    ),
  ].sort((a, b) => a - b);
  const column = new Map(moments.map((moment, index) => [moment, 2 + 2 * index]));
  const end = 3 + 2 * moments.length;
  const rows = rowsOf(placed);
  const rowOf = new Map(rows.flatMap((row, i) => row.map(({ position }) => [position, i + 1])));
  const model = typeof checked.model === 'string' ? undefined : checked.model;
  const names = rows.map(([first], i) => {
    const client = escapeHtml(first?.operation.client ?? '');
    return `<b style="grid-row:${i + 1};grid-column:1">${client}</b>`;
  });
  const bars = placed.map(({ operation, position }) => {
    const from = column.get(operation.invokedAt) ?? 2;
    const to =
      operation.completedAt === null ? end : (column.get(operation.completedAt) ?? from) + 1;
    const kind = conflict.has(position) ? 'conflict' : operation.outcome;
    const what = describeOperation(operation, model);
    const span = spanOf(operation, checked.read);
    const when = `${span.start} to ${span.end ?? 'unknown'}`;
    const row = rowOf.get(position) ?? 1;
    const style = `grid-row:${row};grid-column:${from}/${Math.max(to, from + 1)}`;
    const title = escapeHtml(`${when}, operation ${position}`);
    return `<div class="${kind}" style="${style}" title="${title}">${escapeHtml(what)}</div>`;
  });
  const label = 'Operations by client over time';
  const cells = [...names, ...bars].join('\n');
  return `<div class="timeline" role="group" aria-label="${label}">${cells}</div>`;
}

const style = `
body{font-size:15px;line-height:1.5}
main{max-width:72rem;margin:0 auto;padding:1rem}
h1{font-size:1.45rem;overflow-wrap:anywhere}
h1 span{border:2px solid;border-radius:.4rem;padding:0 .5rem}
.invalid{color:var(--bad)}
.timeline{display:grid;grid-auto-columns:minmax(max-content,auto);gap:.4rem;
  overflow-x:auto;padding:.5rem 0}
.timeline b{position:sticky;left:0;background:var(--paper);padding-right:1rem}
.timeline div{border:1px solid var(--line);border-radius:.3rem;padding:0 .4rem;
  white-space:nowrap;background:var(--chosen);font:13px/1.6 ui-monospace,monospace}
.timeline .info{background:var(--tint-warn);border-style:dashed}
.timeline .fail{opacity:.6;text-decoration:line-through}
.timeline .conflict{background:var(--tint-bad);border:2px solid var(--bad);font-weight:600}
.timeline.legend{display:flex;flex-wrap:wrap;gap:.4rem}
summary{cursor:pointer;margin-top:1rem}`;
