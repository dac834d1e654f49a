/**
 * What the stage shows at one moment, as plain data. A live session and a trace both produce it.
 * Times are on the stage's clock: microseconds in a live session, steps in a trace.
 */
import { distinctText, requestName, requestText } from '../../../../protocols/common/index.ts';
import { isMapping, type Panel, type PanelCell, type PanelRow } from '../../../engine/index.ts';
import type { TracedNode, Verdict } from '../../../trace/index.ts';
import { gridOf, type GridCell, type Progress } from './grid.ts';
import { projectionOf, valueAt, type Projection } from './projection.ts';
import type { Vote } from './votes.ts';

export interface SceneNode extends Projection {
  readonly name: string;
  readonly epochText: string;
  readonly votedFor: string | null;
  readonly support: NonNullable<PanelRow['support']> | null;
  /** How far it has carried out its log, and its protocol's word for that. */
  readonly applied: { readonly word: string; readonly upTo: number } | null;
  readonly isByzantine: boolean;
  /** The share of its election timeout that is left at `Scene.at`, and its fall per clock unit. */
  readonly timer: { readonly name: string; readonly left: number; readonly rate: number } | null;
  /** For a node that is down, what is on its disk. */
  readonly cells: ReadonlyMap<number | string, GridCell>;
  readonly folded: number;
}

export interface SceneMessage {
  readonly key: string;
  /** Its name in an edit. Null if it is already lost. */
  readonly identity: string | null;
  /** Actors: the nodes, then the clients. */
  readonly from: number;
  readonly to: number;
  readonly type: string;
  /** The entry or answer in it: `x=1`, `✓`. */
  readonly carries: string;
  readonly vote?: Vote | null;
  readonly details: string;
  readonly forgery: string | null;
  readonly leaves: number;
  readonly arrives: number;
  /** Set if it waits on its link: the share of the way that it has come. */
  readonly heldAt?: number;
}

export interface SceneCut {
  readonly from: number;
  readonly to: number;
  readonly flaps: boolean;
}

export interface Conflict {
  readonly at: number;
  readonly sides: readonly { readonly node: string; readonly cell: GridCell }[];
}

export interface Scene {
  readonly protocol: string;
  readonly at: number;
  readonly nodes: readonly SceneNode[];
  readonly clients: readonly string[];
  /** What a column of the logs is, and the columns in order. */
  readonly columnName: string;
  readonly columns: readonly (number | string)[];
  readonly progress: readonly Progress[];
  readonly panel: Pick<Panel, 'legend' | 'symbols'>;
  readonly messages: readonly SceneMessage[];
  /** One for each direction. */
  readonly cuts: readonly SceneCut[];
  readonly lamps: readonly Verdict[];
  readonly violation: string | null;
  /** The two values that the violation is about. */
  readonly conflict?: Conflict | null;
}

/** More messages than this would hide the nodes. */
export const MOST_MESSAGES = 60;

/** The nodes and their logs. `more` supplies what their states do not say. */
export function nodesOf(
  panel: Panel,
  names: readonly string[],
  cluster: readonly TracedNode[],
  more: (node: number) => Pick<SceneNode, 'isByzantine' | 'timer'> = () => ({
    isByzantine: false,
    timer: null,
  }),
): Pick<Scene, 'nodes' | 'columns' | 'columnName' | 'progress' | 'panel'> {
  const read = gridOf(panel, names, cluster);
  const grid = typeof read === 'string' ? null : read;
  const nodes = cluster.map((node, i): SceneNode => {
    const { cells = new Map<number, GridCell>(), folded = 0, own } = grid?.rows[i] ?? {};
    const word = own?.marks?.['executed'] === undefined ? 'applied' : 'executed';
    const upTo = own?.marks?.[word];
    const projection = projectionOf(panel, node);
    const vote = valueAt(node.state, ['votedFor']) ?? valueAt(node.state, ['shown', 'votedFor']);
    return {
      ...projection,
      ...more(i),
      name: names[i] as string,
      epochText: projection.epoch < 0 ? '' : panel.epochText(projection.epoch),
      votedFor: names.find((name) => name === vote) ?? null,
      support: own?.support ?? null,
      applied: upTo === undefined ? null : { word, upTo },
      cells: new Map([...cells].map(([at, cell]) => [at, withEpoch(cell)])),
      folded,
    };
  });
  const { columns = [], progress = [] } = grid ?? {};
  const { legend, symbols } = panel;
  return {
    nodes,
    columns,
    progress,
    columnName: panel.columns,
    panel: { legend, ...(symbols && { symbols }) },
  };

  function withEpoch(cell: GridCell): GridCell {
    const epoch = cell.epoch === undefined ? [] : [panel.epochText(cell.epoch)];
    return { ...cell, counts: [...epoch, ...(cell.counts ?? [])] };
  }
}

/** The timers after which a node tries to replace its leader. */
export const isElectionTimer = ({ name }: { readonly name: string }): boolean =>
  name === 'election' || name === 'view-change' || name === 'failover';

/** The safety properties that the papers state, of the protocols that run live. */
const papersInvariants = {
  raft: 'election-safety leader-append-only log-matching leader-completeness state-machine-safety',
  'multi-paxos': 'agreement integrity validity chosen-by-quorum log-prefix',
  pbft: 'agreement validity executed-once prepared-unique committed-is-prepared',
} as const;

export type LiveProtocol = keyof typeof papersInvariants;
export const liveProtocols = Object.keys(papersInvariants) as LiveProtocol[];

export const lampIds = (protocol: LiveProtocol): string[] =>
  papersInvariants[protocol].split(' ').map((name) => `${protocol}/${name}`);

/** The entries, the value or the answer in a message, in a few characters. */
export function carriedBy(
  payload: unknown,
  details: string,
  rivals: readonly PanelCell[] = [],
): string {
  const [first, ...rest] = requestsIn(payload, rivals);
  if (first !== undefined) return rest.length === 0 ? first : `${first} +${rest.length}`;
  const value = valueAt(payload, ['version', 'value']);
  if (value !== undefined) return value === null ? 'no value' : `value ${JSON.stringify(value)}`;
  const kind = valueAt(payload, ['body', 'kind']);
  if (typeof kind === 'string') return kind;
  const answer = ['voteGranted', 'granted', 'success'].map((key) => valueAt(payload, [key]));
  const said = /\b(?:\w*granted|success)=(true|false)/i.exec(details)?.[1];
  if (answer.includes(true) || said === 'true') return '✓';
  return answer.includes(false) || said === 'false' ? '✗' : '';
}

/** What a message carries, to follow its type. A client's request is named after its command. */
export const afterType = (type: string, carried: string): string =>
  `${carried} `.startsWith(`${type} `) ? carried.slice(type.length + 1) : carried;

function requestsIn(value: unknown, rivals: readonly PanelCell[]): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => requestsIn(one, rivals));
  if (!isMapping(value)) return [];
  if (isMapping(value['command']))
    return [distinctText({ text: requestText(value), request: requestName(value) }, rivals)];
  if (value['request'] === null) return ['no-op'];
  return ['entries', 'batch', 'value', 'request', 'accepted'].flatMap((key) =>
    requestsIn(value[key], rivals),
  );
}
