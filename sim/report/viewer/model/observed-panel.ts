/** The log panel for a user's code, drawn from what its nodes observe. */
import { commandOf, isRaftState, readRaftState } from '../../../../invariants/index.ts';
import { logPanel, requestText } from '../../../../protocols/common/index.ts';
import { isMapping, type Observation, type Panel, type PanelCell } from '../../../engine/index.ts';

/** Null unless `shown` is `{ role, term, commitIndex, log }`. */
export function raftObservationIn(shown: unknown): Observation | null {
  const seen = isMapping(shown) && isRaftState(shown) ? readRaftState(shown) : null;
  return typeof seen === 'string' ? null : seen;
}

/** A state for which `read` returns null gets the usual panel. */
export function observedPanel(read: (state: unknown) => Observation | null): Panel {
  const { columns, legend, symbols = {} } = logPanel;
  return {
    columns,
    legend,
    symbols,
    epochText: (term) => logPanel.epochText(term),
    lead(state) {
      const { role, epoch, leads } = read(state) ?? logPanel.lead(state);
      return { role, epoch, leads };
    },
    row(state) {
      const seen = read(state);
      if (seen === null || seen.log === null) return logPanel.row(state);
      const { log, decided, applied } = seen;
      const cells: PanelCell[] = [];
      for (let at = log.firstIndex; at <= log.lastIndex; at++) {
        const epoch = log.termAt(at);
        const text = log.at === undefined ? '' : commandText(commandOf(log.at(at)));
        const stage = at <= decided ? 'decided' : 'held';
        cells.push({ at, epoch, text, stage, content: `${epoch} ${text}` });
      }
      return { cells, folded: log.firstIndex - 1, marks: { commit: decided, applied } };
    },
  };
}

function commandText(command: unknown): string {
  if (typeof command === 'string') return command;
  return isMapping(command) || (command ?? null) === null
    ? requestText({ command: command ?? { type: 'no-op' } })
    : JSON.stringify(command);
}
