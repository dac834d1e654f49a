/**
 * Every kind of fact that a run can have. sim/evidence derives the verdict from their counts.
 * A kind has no space in its name. Journals store that name, so it never changes.
 */
import type { CheckOutcome } from '../check-outcome.ts';

/** The attack on a class has seen no decision, phase or new view of it, or may borrow nothing. */
export type AttackLack = `attack-without-${'decision' | 'phases' | 'view' | 'borrowing'}`;

/** Facts that have only a count. */
export type PlainKind =
  | AttackLack
  /** Journals up to 0.13.0 have these in place of `check-outcome`. */
  | ('after-malformed-lie' | 'voting-rule-broken' | 'voting-excused')
  /** Every run has it. */
  | 'runs'
  /** Once for each microsecond of virtual time. */
  | 'us'
  /** The run used up `max_events`. */
  | 'cut'
  /** A search made the run. */
  | 'searched'
  /** A protocol or class ran without clients. */
  | 'without-clients'
  /** The nodes were instances of a class. */
  | 'of-class'
  /** A Byzantine node misbehaved. */
  | 'lied'
  /** A Byzantine node altered or withheld a message, or changed its own state. */
  | 'told-lie'
  /** Once for each lie that a correct node of a class has received. */
  | 'lie-delivered'
  /** That node reacted to it at once. */
  | 'lie-changed'
  /** The lie had a new signature of its sender. */
  | 'lie-signed'
  /** A node verified such a signature of it. */
  | 'lie-verified'
  /** A node of a class with lies has signed something. */
  | 'class-signs'
  /** A node of a class reacted to spoiled evidence as to the truth. */
  | 'spoiled-accepted'
  /** An operation was pending for most of the run. */
  | 'stalled'
  /** A Maelstrom run had a fault, and from then on some request got a reply, or none did. */
  | 'answered-after-fault'
  | 'unanswered-after-fault'
  /** An open workload ended far behind its arrivals. */
  | 'backlog'
  /** Once for each microsecond that it was behind. */
  | 'backlog-us'
  /** Many arrivals waited for their own client while another was idle. */
  | 'needless-waits'
  /** A program was still within its grace period. */
  | 'stopping'
  /** A workload that judges its own runs reached a result. */
  | 'conclusive'
  /** A call of `client` returned. */
  | 'client-returned'
  /** The run had a user's state machine. */
  | 'machine-watched'
  /** That machine got a command. */
  | 'machine-applied'
  /** A command changed its state. */
  | 'machine-changed'
  /** Two replicas applied the same command. */
  | 'machine-compared'
  /** The stated level of consistency was not checked. */
  | 'requirement-unchecked'
  /** A node of a class stopped because its write had failed. */
  | 'stop-explained'
  /** A known failure ended the run early. */
  | 'ended-by-known'
  /** Raft's five invariants were on. */
  | 'raft-checked'
  /** A step looked wrong in a Raft that Schism reads itself, and that shows no `electorates`. */
  | 'raft-read-directly'
  /** A server came back with a lower term. */
  | 'raft-term-lost'
  /** A node counted a message that its sender had not stored. */
  | 'counted-not-stored'
  /** The lag of a follower grew without a fault, while its window held entries back. */
  | 'link-overloaded'
  /** The history has a confirmed operation. */
  | 'has-history'
  /** It has a confirmed read, but the check of the history does not apply to it. */
  | 'has-unchecked-read'
  /** It has a checked read, but none after a fault. */
  | 'has-read'
  /** It has a checked read after the last fault. */
  | 'has-read-after-fault'
  /** A read returned a written value. */
  | 'has-read-of-write'
  /** Writes were confirmed, but no read returned one. */
  | 'no-read-of-write'
  /** The history is valid only because a read of null says nothing. */
  | 'read-in-doubt'
  /** A node decided something. */
  | 'has-decision'
  /** No node did, although the protocol should. */
  | 'no-decision'
  /** A node of a class decided more than it had at the start. */
  | 'class-decided'
  /** None did, although the class shows decisions. */
  | 'class-undecided'
  /** One of several nodes of such a class has led. */
  | 'class-led'
  /** A further position was decided after another node had become the leader. */
  | 'class-decided-after-change'
  /** An event of a class that loads packages. */
  | 'class-events'
  /** Nodes show decisions, but no votes that `consensus/voting` can read. */
  | 'votes-unobserved'
  /** `consensus/locks` could not tell whether a block extends a lock. */
  | 'parents-incomplete'
  /** An acceptor voted for null, which as a decision means none. */
  | 'vote-for-null'
  /** The nodes of a class have decided at least two different values. */
  | 'decisions-differ'
  /** A check of progress passed only because the class may be single-decree consensus. */
  | 'single-decision'
  /** A replica reconnected with unsaved edits. */
  | 'has-reconnect'
  /** No replica did, although they use connections. */
  | 'no-reconnect'
  /** A Maelstrom node listed a committed offset. */
  | 'commit-listed'
  /** It listed none, although a commit had been confirmed. */
  | 'commit-unlisted'
  /** The adapter of the replicas has no `saved`. */
  | 'no-saved'
  /** The replicas differ in order, and the test does not say whether they may. */
  | 'orders-differ'
  /** `finally` returned what a service had answered, and that was not empty. */
  | 'answer-ignored';

/** Journals up to 0.13.0 have these facts about an invariant in place of `check-outcome`. */
export type FormerCheckKind =
  | ('open' | 'vacuous' | 'could-fail' | 'left-open' | 'stalled')
  | ('not-exercised' | 'nothing-to-check' | 'no-quiet-phase' | 'end-unreached' | 'quorum-down')
  | ('beyond-bounds' | 'violated-while-down' | 'ended-early');

/** Facts about one name, index or text, which no reader takes apart. */
export interface NamedFacts extends Record<FormerCheckKind, string> {
  /** A fault of this kind was injected. */
  fault: string;
  /** This check of agreement saw decisions, but never those of two nodes at one position. */
  'decided-alone': string;
  /** A fault of this kind hit no node. */
  missed: string;
  /** The entry of `faults` with this index was injected. */
  entry: number;
  /** An operation had this outcome. */
  operation: 'ok' | 'failed' | 'unknown';
  /** The highest position that a correct node knew to be decided at the end. */
  'decided-up-to': number;
  /** An untested invariant has still checked the rule whose violations have this key. */
  'key-tested': string;
  /** A node of a class evaluated a character of this package's source. */
  'package-evaluated': string;
  /** The nodes of that class shared this package. */
  'package-shared': string;
  /** `postgres()` used this engine. */
  engine: string;
  /** Why a workload reached no result. */
  inconclusive: string;
  /** A request of `client` got this HTTP status, or `no answer`. */
  status: string;
  /** A request of `client` failed with this error. */
  unanswered: string;
  /** This program never listened. */
  silent: string;
  /** This program had exited before the faults began. */
  early: string;
  /** `finally` read this note, which no client had made. */
  unnoted: string;
  /** `finally` passed with such a result, which may be meant as a failure. */
  'result-ignored': string;
  /** A program has accepted this kind of HTTP request, which writes. */
  'write-request-succeeded': string;
  /** A program has answered this kind of HTTP request, which reads, with a status below 500. */
  'read-request-succeeded': string;
  /** The client of this request stopped waiting for it, although no fault was near. */
  abandoned: string;
  /** This operation was open when its process had nothing left to run. */
  'operation-dropped': string;
  /** This Maelstrom node left a request unanswered. */
  'node-silent': string;
  /** This one replied to a request. */
  'node-replied': string;
  /** How a Maelstrom node stayed silent, so that its run had no verdict. */
  'node-unchecked': string;
  /** Why an observation does not fit Raft's invariants. */
  unfit: string;
  /** A rule read this program or `program.field`, and did not find it. */
  read: string;
  /** A rule found this field, or this value of a field. */
  'rule-found': string;
  /** This rule read the time. */
  'rule-timed': string;
  /** A rule read this field of a program's list, and not of an instance. */
  'field-of-list': string;
  /** Such a rule failed, which was not reported. */
  'field-misread': string;
  /** The entry of `known` with this index ended the run early. */
  'known-ending': number;
  /** The failure of the entry of `known` with this index occurred. */
  'known-entry': number;
  /** A server exited by itself; `Covered.serverExits` shows this text. */
  'server-exit': string;
  /** A program failed with this key, and its `restart` excused that. */
  'exit-excused': string;
  /** After a failed write, a node of a class stopped with this other error. */
  'stop-unexplained': string;
  /** This database answered a statement or command. */
  'command-answered': string;
  /** That answer was an error. */
  'command-refused': string;
  /** A program fell back from this statement to another. */
  'statement-replaced': string;
  /** A condition on the data, such as a CHECK, refused this statement. */
  'statement-forbidden': string;
  /** This statement succeeded. */
  'statement-succeeded': string;
  /** An adapter's request of this type succeeded. */
  'request-succeeded': string;
  /** This field was not observed, but the program's code names it. */
  'field-in-code': string;
  /** A program observed this field. Those of a class begin with `nodes[].`. */
  'field-observed': string;
  /** At its start, a node of a class observed this known field as undefined. */
  'field-empty': string;
  /** A node later had a value there. */
  'field-filled': string;
  /** A module passed this name to a built-in protocol, which has no such rule. */
  'rule-ignored': string;
  /** This bound refused a fault. */
  'bound-refused': string;
  /** This Byzantine node behaved like a correct one. */
  'told-no-lie': string;
  /** This many items of `shows` occurred. */
  shown: number;
  /** Clients were hardly served during the entry of `faults` with this index. */
  'outage-unserved': number;
  /** How the service failed in a run without faults. */
  'stopped-without-faults': string;
  /** Why the final reads did not end. */
  'reads-unfinished': string;
  /** This program printed a line that only resembles a report. */
  'report-unread': string;
  /** This node had just failed when the run ended. */
  'restart-pending': string;
  /** This call is not simulated, and returned an error. */
  'call-refused': string;
  /** This hook into Node's loader was in place, and was not called. */
  'hook-ignored': string;
  /** Why the simulator may have decided a result that passes the test. */
  unconfirmed: string;
  /** A Raft server took a step of this suspicious kind. */
  'raft-suspicion': RaftSuspicion;
}

/** Facts with several fields. Each field is a string, a number or a boolean. */
export interface RecordFacts {
  'check-outcome': CheckOutcome;
  /** Once for each command that a class got, and once for how `submit` ended, if it did. */
  command: { type: string; stage: 'submitted' | 'returned' | 'refused' | 'threw'; error: string };
  /** The nodes of a class have decided one value. `isRepeated`: at several positions. */
  'only-decision': { hash: number; quote: string; isRepeated: boolean };
  /** The user's code has this handler. `hasRun`: in this run, or an earlier one of its thread. */
  'error-handler': { file: string; line: number; column: number; hasRun: boolean };
  /** The same for a named function of a class. */
  'class-function': { name: string; file: string; line: number; column: number; hasRun: boolean };
  /** A condition under which the function `owner` of a class rejects something, and a result. */
  'class-guard': {
    condition: string;
    owner: string;
    file: string;
    line: number;
    column: number;
    outcome: 'rejected' | 'passed' | 'passed-message';
  };
  /** A program gave up this long after the start of an outage, which failed no run. */
  'exit-in-outage': { exit: string; fault: string; afterMs: number };
  /** A program has given this status to an HTTP request that writes, before any fault. */
  'write-request-failed': { request: string; status: number };
  /** The same for a request that reads, and a 5xx other than 503. */
  'read-request-failed': { request: string; status: number };
  /** What a check of a service lacked, so that it had nothing to judge. */
  'check-lacks': { invariant: string; lack: ServiceLack };
  /** What no Raft server got to. `isOptional`: the test has its own checks, and asked for none. */
  'raft-lacks': {
    invariant: string;
    needs: 'server' | 'leader' | 'entry' | 'commit';
    isOptional: boolean;
  };
  /** A default check has stopped, because a field that it reads has another shape. */
  'fields-unfit': { invariant: string; problem: string };
  /** The invariant needs an optional field that no node reported. */
  'field-unreported': { invariant: string; field: string };
  'rule-doubt': RuleDoubt;
  /** The rule changes a variable of its module, and gives another answer if loaded afresh. */
  'rule-variable': { rule: string; variable: string };
  /** It changes such a variable, and cannot be loaded afresh. */
  'rule-variable-untried': { rule: string; variable: string };
  /** It gives another answer if loaded afresh, because of some other variable. */
  'rule-memory': { rule: string };
  /** What a check guesses about the fields that it reads. */
  'rule-hint': { rule: string; hint: string };
  /** A rule of `consensus/voting` is broken under a condition that no node has stated. */
  'voting-unconfirmed': { rule: string; condition: string };
  /** The module offers a rule in its export `kind`, and the scenario does not check it. */
  'rule-unchecked': {
    module: string;
    title: string;
    kind: string;
    cause: 'key-missing' | 'no-function' | 'other-export';
  };
  /** Whether an injected fault has hit something. `problem` is that of a disk, or empty. */
  'fault-effect': { kind: string; problem: string; hasHit: boolean };
  /** What else an entry of `known` may have accepted. */
  'known-doubt': { entry: number; about: 'anomaly' | 'fault' | 'key'; name: string };
  /** The program listens only after the run has ended. */
  'listens-late': { program: string; port: number };
  /** No request of this type succeeded through the adapter. */
  'request-failed': { type: string; error: string };
  /** The database refused the statement each time. */
  'statement-failed': { statement: string; error: string };
  /** The decisions or commands of two nodes differed only under this symbol. */
  'symbol-differs': { values: string; field: string };
  /** The program served no request after this call was refused. */
  'suspect-call': { program: string; call: string };
  /** An exception ended a thread or a callback. */
  'unhandled-exception': { program: string; exception: string };
  /** The threads of this executable changed only at system calls. */
  'no-traps': { file: string; why: string };
}

/** A rule read a missing field, compared a field with a value that it never had, or misused one. */
export interface RuleDoubt {
  rule: string;
  about: 'field' | 'value' | 'node' | 'use';
  /** The path of the field, such as `nodes[].log.length`. */
  name: string;
  /** The value as JSON, or the `RuleMisuse`. Empty for a missing field. */
  detail: string;
  /** The real fields or values, one on each line. */
  known: string;
  /** The program's code names the field, so it may appear later. */
  isInCode: boolean;
  /** No experiment has confirmed it. */
  isGuess?: true;
}

export type RuleMisuse =
  | 'log-as-array'
  | 'null-as-undefined'
  | 'object-as-number'
  | 'ballot-as-round';

/** What a run lacked, so that a check of a service had nothing to judge. */
export type ServiceLack = 'request' | 'answer' | 'fault' | 'stop' | 'late-answer';

/** A step that looks wrong, but that a correct server could also have reported. */
export type RaftSuspicion =
  | 'commit-on-minority'
  | 'entry-lost'
  | 'old-term-committed'
  | 'vote-changed'
  | 'votes-missing';
