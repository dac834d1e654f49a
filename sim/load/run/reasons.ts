/** Every reason why a test without a violation does not pass. The manual lists them. */
import type { StopCode } from '../../engine/index.ts';
import { formatDuration } from '../../support/values/index.ts';

/**
 * The parts of each message: what happened, and then the remedy. `{name}` is a field of the
 * reason's data. A name that ends in `Ms` is a virtual duration.
 */
// prettier-ignore
export const MESSAGES = {
  'no-runs': ['no run was completed;', 'allow more time'],
  'one-run': ['there was time for only one run;', 'allow more time'],
  'max-events': ['every run is cut short after {events} events (max_events);',
    'give the scenario a shorter duration'],
  'expected-violation-missing': [
    'no violation within these bounds, but the scenario expects one;',
    'allow more runs or more faults, or correct `expect`'],
  'known-ends-runs': ['known failures ended {ended} of {runs} runs early, so little was tested;',
    'leave out the requests or faults that cause them, or give their entries `continue: true`'],
  'no-checkable-operations': ['no run recorded operations that can be checked as {level};',
    'check the host names, and that both writes and reads get a response'],
  'no-operation-confirmed': [
    'no operation was confirmed in {durationMs} with latency_ms {latency};',
    'raise the duration or reduce the faults, or write `expect: standstill` if this is intended'],
  'no-request-succeeded': ['no client request succeeded ({clues});',
    'check the host, port and path, and whether the service needs a setup'],
  'late-server': ['{program} listens only after the run has ended;',
    'give it ready: { port: {port} }, so that the times of faults count from when it listens'],
  'check-no-request': ['no run tested {invariant}: no program received an HTTP request;',
    'add a client that sends requests'],
  'check-no-answer': ['no run tested {invariant}: no request was answered;',
    'raise the duration, so that Schism can distinguish a hang from a slow answer'],
  'check-no-request-after-fault': ['no run tested {invariant}: no request followed a fault;',
    'add faults, or raise the duration'],
  'check-no-answer-after-fault': ['no run tested {invariant}:',
    'no request succeeded after the last fault;',
    'end every fault early enough for the service to recover before the run ends'],
  'stops-without-faults': ['the service stops working even without any fault: {failure};',
    'fix that first, or raise `recoveryTime` if it comes back later'],
  'check-no-stop': ['no run tested {invariant}: no service received SIGTERM;',
    'add the fault `stop`'],
  'named-untested': ['no run tested {invariants}, which the scenario names;',
    'add the faults or requests that exercise it, or raise the duration'],
  'requirement-no-clients': ['{level} consistency was not checked, because there are no clients;',
    'add workload: { clients: 3 }, or remove consistency_requirement'],
  'requirement-no-operations': ['{level} consistency was not checked: no operation was recorded;',
    'call `operation` in a client, or remove the requirement'],
  'requirement-no-reads': [
    '{level} consistency was not checked: no run had a successful write, ' +
      'and reads well after its last write and fault;',
    'allow more timed runs, or set workload.final_reads and a duration that leaves time for them'],
  'requirement-undecided': ['the check of {level} consistency reached no result in any run;',
    'use fewer clients, and operations with unique values, such as `register`'],
  'requirement-skipped': ['{level} consistency was not checked, because `skip` names it'],
  'regions-unused': ['regions change nothing here, because every link has the same latency;',
    'add network_assumptions.region_latency_ms, or a fault that names a region'],
  'region-not-tolerated': [
    'the cluster cannot lose {regions}: such a region holds more nodes than may fail at once;',
    'use more regions, or raise failure_tolerance'],
  'outages-unused': ['no run reached the crash of {groups};', 'allow more runs'],
  'unavailable-by-design': ['the service may stop while the tolerated nodes are down: {cause};',
    'to keep serving, {alternative}'],
  'unavailable-in-outage': [
    'clients got less than half their earlier rate in the second half of the outage of {groups};',
    'look in the story for repeated elections, and compare `retry` and `options` with the advice'],
  'problem-type-unused': [
    'problem_type: {problem} changes nothing here, and {protocol} is made for another problem;',
    'remove `protocol` to get the advised one'],
  'tolerance-unused': ['no node failed, so failure_tolerance: {failures} was not tested;',
    'run `schism search` on the scenario, or add faults: [crash]'],
  'partitions-unused': ['no partition began with partition_probability: {probability};',
    'run `schism search` on the scenario,',
    'or raise that probability, the duration or the number of nodes'],
  'spread-unused': ['`spread` changes nothing with the latency shape {shape};', 'remove it'],
  'no-command': ['{machine} got no command;', 'add workload: { clients: 3 }'],
  'state-unchanged': ['no command changed the state of {machine};',
    'apply has to change its argument in place'],
  'replicas-not-compared': ['no two replicas applied the same command of {machine};',
    'raise the duration'],
  'history-undecided': ['the check of {invariant} reached no result in any run;',
    'use fewer clients, and make `apply` deterministic'],
  'history-no-read': ['no run had a history with a confirmed read that could be checked;',
    'let a client read what it has written'],
  'history-no-read-after-fault': [
    'no run had a confirmed read after its last fault, so a lost write would not show;',
    'let a client read after the faults have ended, and check that the service recovers'],
  'history-writes-unread': [
    'writes were confirmed, but no read returned one, so a store that keeps nothing would pass;',
    'check that writes are stored, and let a client read the same keys later'],
  'liveness-untested': ['no run gave {invariants} enough time without faults;',
    'end the faults earlier, raise the duration, or allow more runs'],
  'never-exercised': ['no run exercised {invariants}: there was never anything to check;',
    'add the faults or requests that exercise it, or `skip` it'],
  'plugin-missing': [
    "a strict property ran under fast-check 5 without Schism's plugin, so it has no evidence;",
    'pass { plugins: [plugin()] } to fc.assert'],
  'violated-beyond-bounds': ['{invariants} was violated, but only after a run had left its bounds;',
    'raise `epochs` or `requests` in `bounds` to see the failure'],
  'violated-while-node-down': ['{invariant} is violated while a node stays down;',
    'give it `needsOnlyQuorum: true` if it must hold then, and otherwise `needsOnlyQuorum: false`'],
  'end-unreached': ['no run reached its end, so `atEnd` of {invariants} was never called;',
    'allow more runs, or use the strategy `timelines`'],
  'time-not-modelled': ['an exhaustive search has no time, so it cannot check {invariants};',
    'run the default search too'],
  'faults-not-modelled': ["an exhaustive search leaves out the scenario's own faults;",
    'run the default search too'],
  'fault-beyond-bounds': ['a fault of the scenario did not happen: it exceeds `{bounds}`;',
    'raise that number in `bounds`, or remove the fault'],
  'nothing-decided': ['no node decided anything in any run: `decided` of observe() stayed 0;',
    'add a workload if there is none, make the run longer, or fix the election or the commit rule'],
  'report-unread': ['{programs} printed a line that resembles a report, but was not read;',
    'print the JSON directly after `schism:`;',
    'if the line is no report, add programs/reports-are-read to `skip`'],
  'write-invalid': ['the write `{statement}` never succeeded: {error};',
    'correct the statement or the schema;',
    'if the error is intended, add programs/writes-are-valid to `skip`'],
  'restart-undecided': ['{nodes} had just failed when the run ended, and may never come back;',
    'raise the duration, or use a search, which waits for the restart'],
  'fault-matched-no-node': ['entry {entry} of faults was never injected: it matched no node.',
    '{leader} matches no node before an election ("when: leader elected" waits for one),',
    'and a node that is down cannot fail again'],
  'fault-too-late': ['entry {entry} of faults was never injected: no run reached {atMs};',
    'move it earlier, or raise the duration'],
  'fault-condition-unmet': ['entry {entry} of faults was never injected:',
    '"when: {when}" did not become true early enough in {durationMs};',
    'use "at" instead, or raise the duration'],
  'no-random-fault': ['none of random_faults was injected in {durationMs};',
    'lower "every", or raise the duration'],
  'fault-kinds-unused': ['no fault of these kinds was injected in {runs} runs: {kinds};',
    'allow more runs or more time, or remove a kind that cannot affect this system'],
  'no-reconnect': ['no replica reconnected with unsaved edits in {runs} runs;',
    'allow more runs, and the fault `break` for the replicas'],
  'no-saved': ['the adapter has no saved(), so an edit whose replica has left may vanish;',
    'add it if the library can say that edits are safe'],
  'order-unstated': ['the replicas had the same elements in different orders;',
    'give the workload `ordered: true` if their order matters, and otherwise `ordered: false`'],
  'connections-unbroken': ['the default faults do not try {kinds};',
    'to restart processes and reset connections too, write faults: [{faults}]'],
  'operation-pending': ['an operation was pending for most of the {durationMs}:',
    'the run was too short to call it a hang; raise the duration'],
  'still-stopping': [
    'a program that received SIGTERM was still within its grace period after {durationMs};',
    'raise the duration'],
  'no-byzantine-tolerance': ['the scenario has Byzantine nodes, but none misbehaved:',
    '{nodes} nodes tolerate no Byzantine node; use 4 or more with a failure_tolerance of at',
    'least 1, or name one and set beyond_tolerance: true'],
  'no-byzantine-fault': ['the scenario has Byzantine nodes, but none misbehaved:',
    'add a `byzantine` entry to faults, raise the duration, or search the scenario'],
  'byzantine-not-a-host': ['`byzantine` lists {names}, so no program lied;',
    'choose among the hosts {hosts}'],
  'finally-never-ran': ['finally never ran:',
    'at the end of every run, a fault was still active or a simulated service was down;',
    'raise the duration'],
  'sometimes-never-true': ['{invariant} was true in no run;',
    'check that the programs get that far within the duration, which is 10 s by default,',
    'or allow more faults or runs'],
  'eventually-had-no-time': ['{invariant} never became true, but had too little time to do so;',
    'raise the duration'],
  'value-never-observed': ['rules read {names}, which no program ever observed;',
    'check the spelling. For an optional field whose name the program computes,',
    "test `'name' in program`"],
  'value-read-of-list': ['rules read {names}, but a program is a list of its instances;',
    'use `every` or `some`'],
  'value-only-in-code': ['rules read {names}, which no run showed;',
    'unless that happens only on error, check the spelling, and that the program gets that far.',
    'Otherwise observe it as false at the start'],
  'raft-other-shape': ["Raft's invariants are off, because an observation does not fit them:",
    '{problem}'],
  'raft-term-lost': ['a server came back with a lower term than it had reported;',
    'store the term and the vote before reporting or sending them, and load them at the start'],
  'raft-commit-on-minority': ['a leader committed an entry that most servers had not reported;',
    'unless they report late or do not vote, check matchIndex and the commit rule'],
  'raft-entry-lost': ['a server lost a committed entry that it had reported;',
    'unless a report was late, store entries before acknowledging them,',
    'and cut the log only at a conflict'],
  'raft-vote-changed': ['a server reported a vote, and later another or none in the same term;',
    'store the vote before reporting or sending it, and clear it only when the term rises'],
  'raft-votes-missing': ['no majority of the servers held a vote for the leader;',
    'store each vote and count it only in its term, or report `electorates` if some do not vote'],
  'raft-old-term-committed': ['a leader committed up to an entry of an earlier term;',
    'unless a report was late, count copies only for entries of the current term'],
  'unhandled-exception': ['an exception ended a thread or a callback of {program}: {exception};',
    'list programs/no-unhandled-exception under `invariants` to fail the test,',
    'or under `skip` if this is intended'],
  'malformed-reply': ['some replies were malformed, so their requests count as indefinite:',
    '{reply}'],
  'exited-before-faults': [
    '{programs} had exited before the faults began, so that work was not tested with faults;',
    "keep such a program running with a timer, or give it ready: 'exit' if it only prepares"],
  'calls-refused': [
    'these calls are not simulated, so they returned an error: {calls};',
    'test the code that needs them on Linux'],
  'no-traps': ['threads of {file} changed only at system calls, because it is {why};',
    'to find races at locks and channels, test a build with symbols whose code is read-only'],
  'note-never-made': ["finally reads noted('{name}'), but no client notes it;",
    'check the spelling'],
  'raft-no-server': ['no run tested {invariants}:',
    'no node called observe({ role, term, commitIndex, log })'],
  'raft-no-leader': ["no run tested {invariants}: no node observed the role 'leader';",
    'raise the duration, or fix the election'],
  'raft-no-entry': ['no run tested {invariants}: no log had an entry;',
    'add a client that sends commands'],
  'raft-no-commit': ['no run tested {invariants}: no commitIndex rose above 0;',
    'add a client that sends commands, or fix the commit rule'],
  'raft-liveness-untested': ['no run tested raft/liveness:',
    'it needs 10 election timeouts after the last fault, with a majority running;',
    'raise the duration, or observe `electionTimeoutMs`'],
  'states-unexplored': ['no violation so far, but not everything within the bounds was explored;',
    'allow more states and time, or lower the bounds'],
  'no-event-possible': ['no event is possible within these bounds, so nothing was tested;',
    'raise the bounds'],
  'dependency-unused': ['no request reaches a dependency of the service.',
    'Name a URL that does, as in: schism try /orders'],
  'only-health-check': [
    'nothing but the health check or the home page succeeded: {operations} did not.',
    'Name a request that succeeds, with valid data, as in: schism try /orders/1'],
  'behind-login': ['no request got past the login: {operations}.',
    "Say how to log in, with --login 'POST /login BODY' or --header 'x-api-key: KEY',",
    'or name the URLs to test'],
  'no-write-succeeded': ['no request that writes succeeded, apart from a login: {operations}.',
    "Name a write that succeeds, with valid data, as in: schism try 'POST /orders BODY'"],
  'login-failed': ['the login fails: {attempt}.',
    "Say how to log in, with --login 'POST /login BODY' or --header 'x-api-key: KEY'.",
    'If the user must sign up first, give that request as an earlier --login'],
  'routes-unknown': ['only the health check succeeded; the routes of {program} are unknown.',
    'Name URLs, as in: schism try /orders, or pass --openapi or --requests'],
  'mutant-not-caught': ['the mutant {mutant} was not caught;', 'raise --budget'],
} as const;

/** Reasons whose message is written where the details are known: their meaning and remedy. */
// prettier-ignore
export const DESCRIBED = {
  'not-simulated': ['A program uses something that Schism does not simulate.',
    'Avoid the call in the test, or replace the service with a stand-in.'],
  'limit': ['A run reached a limit of Schism, such as a step that never returns.',
    'Open the saved trace: it ends at the cause.'],
  'storm': ['A run grows without bound: messages multiply, or answer each other for ever.',
    'Stop answering the messages that it names. If the load is intended, raise `max_events`.'],
  'not-started': ['A program or the setup failed, or did not become ready, before any fault.',
    'Correct its command, environment or `ready`; the log file has its output.'],
  'not-supported': ['A program needs Linux on x64, or a Compose service cannot run or is missing.',
    'Use Linux on x64. Add a service, leave it out with `without`, or replace it with a stand-in.'],
  'not-deterministic': ['A Linux executable did different things in two runs with the same inputs.',
    'Take random numbers from the kernel, not from the processor.'],
  'search-cut': ['A time limit ended a search early. `strict` and `requireAllRuns` forbid that.',
    'Raise the limit as the message says, or lower `runs`.'],
  'regression-undecided': ['The runs near a regression file were cut short, or tested nothing.',
    'Allow more time. If its rule is gone for good, delete the file.'],
  'regression-unread': ['A regression file could not be read, or its failure could not be tried.',
    'Repair the file as the message says, or delete it.'],
  'regression-outdated': ['The test no longer allows a fault that a regression file needs.',
    'Allow that fault again, or delete the file.'],
  'known-failure': ['Runs had a failure that `known` accepts. This is only ever a warning.',
    'Fix the bug, and then remove its entry.'],
  'known-not-seen': ['No run had the failure of an entry of `known`. This is only ever a warning.',
    'If the bug is fixed, remove its entry. If it is rare, keep it.'],
  'known-too-wide': ['An entry of `known` accepts failures whatever their cause. Only a warning.',
    'Replace it by the entry that a report prints without it, or by its key and a `message`.'],
  'rules-in-test': ['A saved scenario has rules that use variables of the test that saved it.',
    'Run that test.'],
  'invariants-untested': ['A single run ended before invariants that it must decide were tested.',
    'Raise the duration or `max_events`.'],
  'runs-undecided': ['Some runs of `run --runs` ended before their invariants were tested.',
    'Repeat one with `--seed`: its verdict says why.'],
  'workload-undecided': [
    'A workload has no history that can be checked, or one of its operations never succeeded.',
    'Correct the reply or the adapter that the message names, or make the runs longer.'],
  'batch-abandoned': ['A campaign gave up a batch of runs, or a scenario after several batches.',
    'Repeat the batch with the `search` flags in the message.'],
  'campaign-incomplete': ['A campaign was stopped, lacks a shard, or has a damaged journal.',
    'Run `campaign resume`, or merge all shards.'],
} as const satisfies Record<StopCode, unknown> & Record<string, readonly [string, string]>;

type Templated = keyof typeof MESSAGES;
type ReasonCode = Templated | keyof typeof DESCRIBED;
type Value = string | number | readonly string[];

/** Programs compare `code` and read `data`. The wording of `message` may change. */
export interface Reason {
  readonly code: ReasonCode;
  readonly data: Readonly<Record<string, Value>>;
  readonly message: string;
}

/** The type of 0.7.0. A `switch` over its codes must still compile, so it gains no member. */
export interface ReleasedReason extends Omit<Reason, 'code'> {
  readonly code: Exclude<
    ReasonCode,
    | 'byzantine-not-a-host'
    | 'end-unreached'
    | 'faults-not-modelled'
    | 'raft-old-term-committed'
    | 'raft-votes-missing'
    | 'restart-undecided'
    | 'time-not-modelled'
    | 'value-read-of-list'
    | 'violated-while-node-down'
    | 'write-invalid'
  >;
}

/** The names in braces. `{leader}` is the syntax of scenarios. */
type Fields<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Exclude<Name, `${string} ${string}` | 'leader'> | Fields<Rest>
  : never;

export function reason<Code extends Templated>(
  code: Code,
  data: Record<Fields<(typeof MESSAGES)[Code][number]>, Value> & Reason['data'],
): Reason {
  const fields: Reason['data'] = data;
  const message = MESSAGES[code].join(' ').replaceAll(/\{(\w+)\}/g, (text, name: string) => {
    const value = fields[name] ?? text;
    if (typeof value === 'object') return value.join(', ');
    return name.endsWith('Ms') ? formatDuration(Math.round(1000 * Number(value))) : String(value);
  });
  return { code, data, message };
}

export function described(code: ReasonCode, message: string, data: Reason['data'] = {}): Reason {
  return { code, data, message };
}

export function messagesOf(reasons: readonly Reason[]): string[] {
  return reasons.map(({ message }) => message);
}
