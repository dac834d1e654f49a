/** The cluster at the cursor, beside the lanes. Each action in it forks the run. */
import { signal } from '@preact/signals';
import { milliseconds } from '../../../trace/index.ts';
import type { Edit } from '../../fork/edit.ts';
import type { Probed } from '../../fork/request.ts';
import { active, panes } from '../app-state.ts';
import { forget, forkProblem } from '../fork-state.ts';
import { isNarrating } from '../lesson-state.ts';
import type { TracePane } from '../pane.ts';
import {
  forkWith,
  isClusterOpen,
  replayed,
  replayProblem,
  toggleCluster,
} from './cluster-state.ts';
import { messageText, Ring } from './ring.tsx';

const LISTED_MESSAGES = 30;

const chosen = signal({ target: '', one: '', other: '' });
const command = signal('put x 7');

export function ClusterView({ pane }: { pane: TracePane }) {
  const isOpen = isClusterOpen.value;
  return (
    <section class={`cluster ${isOpen ? 'open' : ''}`} aria-label="cluster">
      <button
        type="button"
        id="cluster"
        class="link"
        aria-expanded={isOpen}
        onClick={toggleCluster}
      >
        {isOpen
          ? panes.value.length > 1
            ? 'compare both runs'
            : 'hide the cluster'
          : 'show the cluster'}
      </button>
      {isOpen && <Cluster pane={pane} />}
    </section>
  );
}

function Cluster({ pane }: { pane: TracePane }) {
  const world = replayed(pane);
  const problem = replayProblem(pane);
  const blocker = forkBlocker(pane);
  const fork = problem === null && blocker === null ? (edit: Edit) => forkWith(pane, edit) : null;
  return (
    <div data-step={world?.step}>
      <span class="time quiet">{milliseconds(pane.event?.at ?? 0)}</span>
      <Ring pane={pane} world={world} fork={fork} />
      <p class="quiet">
        {problem === null
          ? (blocker ??
            'Click a node to crash or restart it, or a link to cut it. The run forks here.')
          : `Timers, messages, cut links and disks are not shown: ${problem}.`}
      </p>
      {fork !== null && <Actions pane={pane} world={world} fork={fork} />}
      {fork !== null && forkProblem.value !== null && (
        <p class="bad" aria-live="polite">
          {forkProblem.value}
        </p>
      )}
      {active.value === 1 && (
        <button type="button" onClick={forget}>
          back to the first run
        </button>
      )}
      {world !== null && <Details pane={pane} world={world} />}
    </div>
  );
}

function forkBlocker({ store: { violation }, step }: TracePane): string | null {
  if (isNarrating.value) return 'At the end of the lesson you can change the run here.';
  const hasEnded = violation !== null && violation.event <= step.value;
  return hasEnded ? 'The run ends with this violation. Go back a step or more to change it.' : null;
}

interface ActionsProps {
  readonly pane: TracePane;
  readonly world: Probed | null;
  readonly fork: (edit: Edit) => void;
}

/** Controls to send a request, and to cut a link with the keyboard. */
function Actions({ pane, world, fork }: ActionsProps) {
  const { nodes } = pane.store.header;
  const pick = (name: keyof typeof chosen.value, among: readonly string[], label: string) => {
    const value = among.find((node) => node === chosen.value[name]) ?? among[0] ?? '';
    const select = (
      <select
        aria-label={label}
        value={value}
        onChange={({ currentTarget }) =>
          (chosen.value = { ...chosen.value, [name]: currentTarget.value })
        }
      >
        {among.map((node) => (
          <option key={node}>{node}</option>
        ))}
      </select>
    );
    return { value, select };
  };
  const target = pick('target', nodes, 'node that gets the request');
  const one = pick('one', nodes, 'one end of the link');
  const other = pick(
    'other',
    nodes.filter((node) => node !== one.value),
    'other end of the link',
  );
  const send = (event: Event) => {
    event.preventDefault();
    fork({ type: 'request', node: target.value, command: command.value.trim() });
  };
  return (
    <>
      <form class="action" onSubmit={send}>
        {target.select}
        <input
          aria-label="request"
          required
          value={command.value}
          onInput={({ currentTarget }) => (command.value = currentTarget.value)}
        />
        <button type="submit">send</button>
      </form>
      {nodes.length > 1 && (
        <div class="action">
          {one.select}
          {other.select}
          <button
            type="button"
            onClick={() => fork({ type: 'cut', sides: [[one.value], [other.value]] })}
          >
            cut
          </button>
          <button
            type="button"
            aria-disabled={world?.cuts.length === 0}
            onClick={() => world?.cuts.length !== 0 && fork({ type: 'heal', what: 'partitions' })}
          >
            heal
          </button>
        </div>
      )}
    </>
  );
}

/** A text version of the drawing. */
function Details({ pane, world: { cuts, messages } }: { pane: TracePane; world: Probed }) {
  const links = cuts.flatMap(({ from, to, flaps }) => {
    const isBothWays = cuts.some((cut) => cut.from === to && cut.to === from);
    const text = `${pane.nameOf(from)}${isBothWays ? '–' : '→'}${pane.nameOf(to)}`;
    return isBothWays && from > to ? [] : [flaps ? `${text} (flapping)` : text];
  });
  return (
    <>
      {links.length > 0 && <p class="bad cuts">Partitioned: {links.join(', ')}</p>}
      <details>
        <summary>messages in flight: {messages.length}</summary>
        <ul>
          {messages.slice(0, LISTED_MESSAGES).map((message, i) => (
            <li key={i}>{messageText(pane, message)}</li>
          ))}
          {messages.length > LISTED_MESSAGES && (
            <li>… and {messages.length - LISTED_MESSAGES} more</li>
          )}
        </ul>
      </details>
      <p class="quiet">Arc: election timer. ▶ message, ▷ reply, ◆ forged. ★ leader, ⚑ Byzantine.</p>
    </>
  );
}
