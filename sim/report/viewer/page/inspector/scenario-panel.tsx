/** The scenario of the trace, to be read, edited and run again in the page. */
import { signal } from '@preact/signals';
import { withoutLesson } from '../../model/lesson.ts';
import { draft, forkProblem, isRunning, runScenarioText, seedFor } from '../fork-state.ts';
import { copy, save } from '../actions.ts';
import { lesson, source } from '../app-state.ts';
import type { TracePane } from '../pane.ts';

const seed = signal<string | null>(null);

export function ScenarioPanel({ pane }: { pane: TracePane }) {
  const { header } = pane.store;
  const whole = header.scenario.text;
  const text = draft.value ?? (lesson.value === null ? whole : withoutLesson(whole));
  const chosen = seed.value ?? seedFor(pane, text);
  const { replay } = source.value;
  return (
    <div>
      <dl>
        <dt>protocol</dt>
        <dd>
          {header.protocol}
          {header.mutants.length === 0 ? '' : `, with the bug ${header.mutants.join(', ')}`}
        </dd>
        <dt>recorded by</dt>
        <dd>
          schism {header.engine}, strategy {header.strategy}
        </dd>
        {pane.store.footer !== null && (
          <>
            <dt>hash</dt>
            <dd>
              <code>{pane.store.footer.hash}</code>
            </dd>
          </>
        )}
      </dl>
      {replay !== undefined && (
        <p>
          <button type="button" onClick={() => void copy(replay, 'the replay command')}>
            copy: {replay}
          </button>
        </p>
      )}
      <label>
        {header.scenario.file}
        <textarea
          id="scenario-text"
          spellcheck={false}
          rows={18}
          value={text}
          onInput={(event) => (draft.value = event.currentTarget.value)}
        />
      </label>
      <div class="buttons">
        <label>
          seed{' '}
          <input
            type="text"
            size={8}
            value={chosen}
            onInput={(event) => (seed.value = event.currentTarget.value)}
          />
        </label>
        {header.protocol !== 'programs' && (
          <button
            type="button"
            id="run-scenario"
            class="primary"
            disabled={isRunning.value || chosen === ''}
            onClick={() => void runScenarioText(pane, text, chosen)}
          >
            {isRunning.value ? 'running …' : 'run it'}
          </button>
        )}
        <button type="button" onClick={() => save(header.scenario.file, text)}>
          save
        </button>
        <button type="button" onClick={() => (draft.value = seed.value = null)}>
          reset
        </button>
      </div>
      {forkProblem.value !== null && (
        <pre role="alert" class="bad">
          {forkProblem.value}
        </pre>
      )}
    </div>
  );
}
