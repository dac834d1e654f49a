// Your Raft. Sections and figures are those of the extended paper: https://raft.github.io/raft.pdf
import type { Command, Entry, Host, Machine, Message, Role, Snapshot } from './types.ts';

export class Raft {
  // Schism reads these fields after every event. Keep their names, and add what you need.
  role: Role = 'follower';
  currentTerm = 0;
  /** The entries after the snapshot. Without a snapshot, log[0] has index 1. */
  log: Entry[] = [];
  snapshot: Snapshot | null = null;
  commitIndex = 0;
  lastApplied = 0;
  machine: Machine = { counter: 0, sessions: {} };

  readonly host: Host;

  constructor(host: Host) {
    this.host = host;
    // Stage 3: restore what host.load() returns.
    // Stage 5: restore the state machine from the snapshot.
  }

  /** Called on a follower or candidate whose election timer has run out. */
  onElectionTimeout(): void {
    // Stage 1: become a candidate and ask host.peers for votes (§5.2).
  }

  /** Called on a leader every 50 ms. */
  onHeartbeat(): void {
    // Stage 1: send an empty AppendEntries to each peer.
    // Stage 2: include the entries that the peer lacks, at most host.maxEntries (§5.3).
    // Stage 5: send the snapshot if those entries are gone (§7).
  }

  /** Called on every server when a client sends a command. Only a leader should act. */
  onCommand(_command: Command): void {
    // Stage 2: append it. Once it is committed, apply it (`add` increments machine.counter) and
    // call host.answer.
    // Stage 6: clients retry, but each command may take effect only once (§8).
  }

  onMessage(_from: string, message: Message): void {
    // Stage 1: apply the rules for all servers (Figure 2) to message.term.
    // Stage 3: call host.save before you send a message that depends on a change.
    switch (message.type) {
      case 'RequestVote':
        // Stage 1: grant or refuse the vote. Stage 2: compare the logs first (§5.4.1).
        break;
      case 'RequestVoteReply':
        // Stage 1: count the vote, and become leader with a majority.
        break;
      case 'AppendEntries':
        // Stage 1: follow the leader. Stage 2: the five receiver steps of Figure 2.
        break;
      case 'AppendEntriesReply':
        // Stage 2: update nextIndex and matchIndex. Stage 4: when is an entry committed (§5.4.2)?
        break;
      case 'InstallSnapshot':
        // Stage 5: the receiver steps of Figure 13, for a snapshot in one piece.
        break;
    }
  }
}
