/** The HTML report of a campaign: one file without scripts, with the traces embedded. */
import { readFileSync } from 'node:fs';
import { basename, relative, sep } from 'node:path';
import type {
  Coverage,
  Point,
  Summary,
  Tally,
  Review,
  Reviewed,
} from '../../frontends/campaign/index.ts';
import { unreachedProbes } from '../../report/index.ts';
import { masthead, sharedStyle } from '../../support/look/index.ts';
import { number } from '../terminal/index.ts';
import { chart, colourOf } from './chart.ts';
import { markup, type Content, type Markup } from './markup.ts';
import { reasonText, exploredText, factsText, goneText, headText, labelOf } from './text.ts';
import { tallyText, timeText } from './text.ts';

/** `folder` is where the report will be written; links are relative to it. */
export function reportPage(review: Review, folder: string): string {
  const { summary, findings, since, state } = review;
  const { outcome, reasons, warnings = [] } = review.verdict;
  const { manifest, scenarios } = summary;
  const verdict = outcome.charAt(0).toUpperCase() + outcome.slice(1);
  const compared =
    since.length === 0
      ? 'No earlier campaign to compare with'
      : `Compared with ${since.join(', ')}`;
  const gone = review.gone.map((finding) => goneText(finding, summary));
  const unreached = [
    ...[...scenarios.values()].map(unreachedOf),
    ...manifest.skipped.map(({ file, why }) => markup`<b>${file}</b><br>Skipped: ${why}`),
  ];
  return markup`<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>${verdict}: campaign ${manifest.id}</title><style>${{ source: sharedStyle }}${style}</style>
${{ source: masthead('campaign') }}<main>
<h1><span class="${outcome}">${verdict}:</span> ${tallyText(review)}</h1>
<p class="dim">${headText(manifest)} · ${state}<br>${exploredText(summary)}<br>${compared}</p>
<h2>Findings</h2>
${findings.length === 0 ? markup`<p>No run violated an invariant.</p>` : ''}
${findings.map((finding) => findingPart(finding, folder))}
${listPart('Gone', gone)}
${listPart('Inconclusive', reasons.map(reasonText))}
${listPart('Warnings', warnings.map(reasonText))}
${coveragePart(summary)}
${listPart('Not reached', unreached)}
</main></html>
`.source;
}

function findingPart(finding: Reviewed, folder: string): Markup {
  const { id, title, job, message, shrunk, recheck, replay } = finding;
  const label = labelOf(finding);
  const story = markup`<details ${label === 'new' ? 'open' : ''}><summary>Story</summary>
<pre tabindex="0">${shrunk?.kept?.story ?? ''}</pre></details>`;
  return markup`<article id="${id}">
<h3><span class="label ${label}">${label}</span> ${title}</h3>
<p>${message}</p><p class="dim">${job.file} · ${factsText(finding)}</p>
${shrunk?.kept ? story : ''}${recheck === null ? '' : markup`<p class="dim">Check fix</p>`}
<pre class="command">${recheck ?? replay}</pre>
${shrunk?.kept ? filesPart(finding, shrunk.kept.trace, folder) : ''}</article>`;
}

function filesPart({ paths, id }: Reviewed, stored: string, folder: string): Markup {
  // The file may have been refreshed.
  const trace = paths === null ? stored : readFileSync(paths.trace, 'base64');
  const link = (text: string, path: string | null = null) => {
    if (path === null) return '';
    const address = relative(folder, path).split(sep).map(encodeURIComponent).join('/');
    return markup` · <a href="${address}">${text}</a>`;
  };
  return markup`<p><a download="${basename(paths?.trace ?? `${id}.msgpack`)}"
 href="data:application/octet-stream;base64,${trace}">Save the trace</a>
${link('Open in the viewer', paths?.page)}${link('Scenario', paths?.scenario)}</p>`;
}

function coveragePart({ timeline, now, arms, scenarios }: Summary): Markup {
  const ranked = [...arms].toSorted(([, a], [, b]) => b - a);
  const bands = ranked.map(([name]) => ({ name, countAt: (at: Point) => at.arms[name] ?? 0 }));
  const states = { name: 'states', countAt: (at: Point) => at.states };
  const heads = ['Runs', 'Events', 'Failing runs', 'CPU time'];
  const cells = ({ runs, events, failures, cpuMs }: Tally) =>
    [runs, events, failures].map(number).concat(timeText(cpuMs));
  const byStrategy = ranked.map(([name, runs], index) => [
    markup`<i style="background:${colourOf(index)}"></i>${name}`,
    number(runs),
  ]);
  const byScenario = [...scenarios].map(([file, one]) => [
    file,
    ...cells(one),
    one.states.count === 0 ? '–' : `${one.states.level > 0 ? '≈ ' : ''}${number(one.states.count)}`,
    `${one.probes.size} of ${one.target.probes.length}`,
  ]);
  return markup`<h2>Coverage</h2><div class="charts">
${now.states > 0 ? chart('Distinct final states', timeline, [states]) : ''}
${chart('Probes reached', timeline, [{ name: 'probes', countAt: ({ probes }) => probes }])}
${chart('Runs by strategy', timeline, bands)}</div>
${tablePart(['Strategy', 'Runs'], byStrategy)}
${tablePart(['Scenario', ...heads, 'Final states', 'Probes'], byScenario)}`;
}

function unreachedOf({ target, probes, arms, happened }: Coverage): Markup {
  const never = unreachedProbes(target.probes, probes, happened, target).map(({ title }) => title);
  const idle = target.arms.flatMap(({ name }) => (arms.has(name) ? [] : name));
  return markup`<b>${target.file}</b>
${never.length > 0 ? markup`<br>No run ended in this state: ${never.join('; ')}` : ''}
${idle.length > 0 ? markup`<br>Strategies that never ran: ${idle.join(', ')}` : ''}
<br><span class="dim">Untimed runs beyond ${target.bounds}</span>`;
}

function listPart(title: string, items: readonly Content[]): Content {
  if (items.length === 0) return '';
  return markup`<h2>${title}</h2><ul>${items.map((item) => markup`<li>${item}</li>`)}</ul>`;
}

function tablePart(heads: readonly string[], rows: readonly (readonly Content[])[]): Markup {
  const body = rows.map((row) => markup`<tr>${row.map((cell) => markup`<td>${cell}</td>`)}</tr>`);
  return markup`<div class="table" tabindex="0"><table>
<tr>${heads.map((head) => markup`<th>${head}</th>`)}</tr>${body}</table></div>`;
}

const style = markup`
body{font-size:15px;line-height:1.5;overflow-wrap:anywhere}
main{max-width:64rem;margin:auto;padding:1rem 1rem 3rem}
h1{font-size:1.45rem}h2{font-size:1.2rem;margin-top:2rem}h3{font-size:1rem;margin:0}
p,li{margin:.4rem 0}summary{cursor:pointer}
article{border:1px solid var(--line);border-radius:6px;padding:.8rem 1rem;margin:1rem 0}
pre{font-size:12.5px;background:var(--panel);padding:.6rem;margin:.5rem 0;overflow-x:auto}
.command{white-space:pre-wrap;user-select:all}
.label{border:1px solid;border-radius:1em;padding:.1em .6em;font-size:.8rem;margin-right:.3em}
.dim,.expected{color:var(--quiet)}.failed,.new{color:var(--bad)}
.inconclusive,.interrupted,.variant{color:var(--warn)}.passed{color:var(--good)}
.charts{display:grid;grid-template-columns:repeat(auto-fit,minmax(16rem,1fr));gap:1.5rem}
figure{margin:0}figcaption{font-weight:600}text{font-size:11px;fill:var(--quiet)}
.axis{stroke:var(--line)}.table{overflow-x:auto;margin:1.2rem 0}
table{border-collapse:collapse;width:100%;white-space:nowrap;font-variant-numeric:tabular-nums}
td,th{text-align:right;padding:.2rem .6rem;border-bottom:1px solid var(--line)}
tr>:first-child{text-align:left;padding-left:0;white-space:normal;min-width:11rem}
i{display:inline-block;width:.8em;height:.8em;margin-right:.5em}`;
