/** The changes that the user makes at a step before the run continues, as plain data. */

export type Edit =
  /** `event` is the identity of a message in flight. */
  | { readonly type: 'drop' | 'duplicate' | 'deliver'; readonly event: string }
  /** Delivers the message `byUs` microseconds later than it is due. */
  | { readonly type: 'delay'; readonly event: string; readonly byUs: number }
  | { readonly type: 'crash' | 'restart' | 'pause' | 'resume'; readonly node: string }
  /** Fires a running timer now, without moving the time. */
  | { readonly type: 'expire'; readonly node: string; readonly timer: string }
  /** A partition: nodes on different sides cannot reach each other. */
  | { readonly type: 'cut'; readonly sides: readonly (readonly string[])[] }
  /** Ends all faults, or only the partitions. */
  | { readonly type: 'heal'; readonly what?: 'partitions' }
  /** A client's command, written as in a schedule: `put x 1`. */
  | { readonly type: 'request'; readonly node: string; readonly command: string };

/** How the run continues after the edits. */
export type Continuation =
  /** In virtual-time order, with the seed's random values, until the scenario ends. */
  | 'run'
  /** With the original run's next events, matched by name, as far as they are still possible. */
  | 'follow';

/** For example `drop n2<-n1 AppendEntries`. */
export function editText(edit: Edit): string {
  switch (edit.type) {
    case 'drop':
    case 'duplicate':
    case 'deliver':
      return `${edit.type} ${withoutHash(edit.event)}`;
    case 'delay':
      return `delay ${withoutHash(edit.event)} by ${edit.byUs / 1000} ms`;
    case 'expire':
      return `expire ${edit.node} ${edit.timer}`;
    case 'cut':
      return `partition ${edit.sides.map((side) => side.join(' ')).join(' | ')}`;
    case 'heal':
      return `heal ${edit.what ?? 'all'}`;
    case 'request':
      return `request ${edit.node} ${edit.command}`;
    default:
      return `${edit.type} ${edit.node}`;
  }
}

function withoutHash(event: string): string {
  return event.replace(/#[0-9a-f]{8}$/, '');
}
