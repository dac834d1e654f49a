/** The panel of a protocol: that of the user's own module, or the one that comes with Schism. */
import { fieldsPanel, logPanel } from '../../../../protocols/common/index.ts';
import {
  isMapping,
  isObject,
  type AnyProtocol,
  type Observation,
  type Panel,
} from '../../../engine/index.ts';
import { nestedText } from '../../../trace/index.ts';
import { panelOf } from './panels.ts';
import { ownProtocolNamed } from './own-module.ts';
import { valueAt } from './projection.ts';
import { observedPanel, raftObservationIn } from './observed-panel.ts';

const CELL_LENGTH = 40;

/** `protocol` is the `name` of the protocol, as the header of a trace has it. */
export function panelFor(protocol: string, firstState?: unknown): Panel {
  if (isMapping(firstState) && '$disk' in firstState) return classPanel(firstState);
  if (protocol === 'programs') {
    const panel = observedPanel((state) => raftObservationIn(valueAt(state, ['shown'])));
    return { ...panel, leadFields: ['shown'] };
  }
  const own = ownProtocolNamed(protocol);
  if (own?.panel !== undefined) return own.panel;
  const builtIn = panelOf(protocol);
  // A built-in protocol with other rules has the states of the original.
  return own === null || builtIn !== logPanel ? builtIn : derivedPanel(own.protocol);
}

/** The state of a class is what it observes, and the checks read it by the same rules. */
function classPanel(firstState: object): Panel {
  const word = ['epoch', 'view'].find((name) => name in firstState) ?? 'term';
  return {
    ...observedPanel(raftObservationIn),
    ...(word !== 'term' && { epochText: (epoch: number) => `${word} ${epoch}` }),
    lead(state) {
      const { role = '', [word]: epoch = -1 } = state as Record<string, string | number>;
      return {
        role: `${role}`,
        epoch: Number(epoch),
        leads: /^(?:leader|primary)$/i.test(`${role}`),
      };
    },
  };
}

/** Roles, epochs and logs come from `observe`. A node without a log shows its fields. */
function derivedPanel(protocol: AnyProtocol): Panel {
  const read = (state: unknown): Observation | null => observationOf(protocol, state);
  const panel = observedPanel(read);
  return {
    ...panel,
    columns: 'item',
    legend: `${logPanel.legend} A node without a log shows its scalar and durable fields.`,
    epochText: (epoch) => `${protocol.epochName?.charAt(0) ?? 't'}${epoch}`,
    row: (state) => panel.row(state) ?? fieldsPanel.row(withDurableTexts(protocol, state)),
  };
}

/** The table shows only scalars, but votes and certificates are nested. */
function withDurableTexts({ durable }: AnyProtocol, state: unknown): object {
  const fields: Record<string, unknown> = { ...(state as object) };
  for (const name of durable as readonly string[]) {
    if (isObject(fields[name])) fields[name] = nestedText(fields[name], CELL_LENGTH);
  }
  return fields;
}

function observationOf(protocol: AnyProtocol, state: unknown): Observation | null {
  const defaults = { role: '', epoch: -1, leads: false, leader: null, decided: 0, applied: 0 };
  try {
    const found: unknown = protocol.observe(state as object);
    if (!isMapping(found)) return null;
    const seen: Observation = raftObservationIn(found) ?? { ...defaults, log: null, ...found };
    const { log } = seen;
    if (log === null) return seen;
    if (log.firstIndex <= log.lastIndex) log.termAt(log.lastIndex);
    return typeof log.termAt === 'function' ? seen : { ...seen, log: null };
  } catch {
    // A trace has plain data where the state had an object with methods, such as a `Log`.
    return null;
  }
}
