/** The page of `run --report`: the plots of a study, its table and its verdicts. */
import { render, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { StudyPage } from '../../model/study.ts';
import { Brand } from '../brand.tsx';
import { addSharedStyle } from '../shared-style.ts';
import { distributionPlot, figurePlot, isConstant, isNumeric, variedKeys } from './plots.ts';

function Page({ study }: { readonly study: StudyPage }): JSX.Element {
  const varied = variedKeys(study);
  const [key, setKey] = useState(varied.find((one) => isNumeric(study, one)) ?? varied[0] ?? 0);
  const [isLogarithmic, setLogarithmic] = useState(false);
  const axes = { key, isLogarithmic };
  const figures = varied.length === 0 ? [] : (study.points[0]?.figures ?? []);
  const constant = figures.filter(({ title }) => isConstant(study, title));
  const distributions = (['latency', 'failover'] as const).filter((kind) =>
    study.points.some((point) => point[kind].length > 0),
  );
  return (
    <>
      <h1>{study.title}</h1>
      <pre>{study.command}</pre>
      <pre>{study.verdicts}</pre>
      {study.notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {varied.length > 1 && (
        <label>
          Horizontal axis{' '}
          <select value={key} onChange={(event) => setKey(Number(event.currentTarget.value))}>
            {varied.map((one) => (
              <option key={one} value={one}>
                {study.keys[one]}
              </option>
            ))}
          </select>
        </label>
      )}
      <label>
        <input type="checkbox" onChange={(event) => setLogarithmic(event.currentTarget.checked)} />
        Logarithmic scale, where no value is 0
      </label>
      <div class="plots">
        {figures
          .filter((figure) => !constant.includes(figure))
          .map(({ title }) => (
            <Figure key={title} plot={figurePlot(study, title, axes)} />
          ))}
      </div>
      {constant.length > 0 && (
        <p>
          Not plotted, because equal at all points: {constant.map(({ title }) => title).join('; ')}.
        </p>
      )}
      {distributions.length > 0 && <h2>Distributions</h2>}
      <div class="plots">
        {distributions.map((kind) => (
          <Figure key={kind} plot={distributionPlot(study, kind, axes)} />
        ))}
      </div>
      <h2>Figures</h2>
      <Table rows={study.table} />
      <h2>Scenario</h2>
      <p>{study.caption}</p>
      <pre>{study.scenario}</pre>
    </>
  );
}

function Figure({ plot }: { readonly plot: Element }): JSX.Element {
  const svg = new XMLSerializer().serializeToString(plot);
  const name = (plot.getAttribute('aria-label') ?? '').toLowerCase().replaceAll(/\W+/g, '-');
  return (
    <figure>
      <div ref={(holder) => holder?.replaceChildren(plot)} />
      <a download={`${name}.svg`} href={`data:image/svg+xml,${encodeURIComponent(svg)}`}>
        Save as SVG
      </a>
    </figure>
  );
}

function Table({ rows }: { readonly rows: StudyPage['table'] }): JSX.Element {
  const [headings = [], ...body] = rows;
  return (
    <div class="table" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {headings.map((heading) => (
              <th key={heading}>{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {body.map((row, i) => (
            <tr key={i}>
              {row.map((cell, k) => (
                <td key={k}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

const embedded = JSON.parse(document.querySelector('#study')?.textContent ?? '') as StudyPage;
document.title = embedded.title;
addSharedStyle();
render(
  <>
    <header class="masthead">
      <Brand />
      <span>study</span>
    </header>
    <main>
      <Page study={embedded} />
    </main>
  </>,
  document.querySelector('#app') as Element,
);
