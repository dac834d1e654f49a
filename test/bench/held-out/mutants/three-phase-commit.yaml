worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: list-append }
mutants:
  - id: pre-commit-skipped
    error: The coordinator commits on the votes, while survivors of its crash abort.
    world: plain
    file: transactions/commit/coordinator.ts
    find: '} else if (rules.preCommits) {'
    replace: '} else if (false) {'
  - id: votes-count-as-acknowledgements
    error: The list of voters is not cleared, so no PreCommit is sent before the timeout commits.
    world: plain
    file: transactions/commit/coordinator.ts
    find: transaction.answered = []; askPreCommits
    replace: askPreCommits
  - id: coordinator-not-participant
    error: The coordinator keeps no record of its own, and denies after a crash what others commit.
    world: plain
    file: transactions/commit/coordinator.ts
    find: rules.preCommits && writers.size > 0
    replace: 'false'
  - id: pre-committed-aborts
    error: Termination aborts although all are pre-committed, and the coordinator may have committed.
    world: plain
    file: transactions/commit/rules.ts
    find: === 'pre-committed')) return 'commit';
    replace: === 'pre-committed')) return 'abort';
  - id: one-pre-commit-suffices
    error: Termination commits while others are only prepared; they abort if it crashes.
    world: plain
    file: transactions/commit/rules.ts
    find: all.every((standing)
    replace: all.some((standing)
  - id: uncertain-waits
    error: Participants that are all merely prepared wait for the coordinator, and block.
    world: plain
    file: transactions/commit/rules.ts
    find: "? 'pre-commit' : 'abort'"
    replace: "? 'pre-commit' : 'wait'"
  - id: recovered-decides-alone
    error: A node that restarts terminates as if it had missed nothing.
    world: plain
    file: transactions/commit/state.ts
    find: workspace.wasDown = true;
    replace: ''
  - id: standings-kept
    error: Old standings are kept, so survivors wait for a peer that has crashed since.
    world: plain
    file: transactions/commit/inquiry.ts
    find: if (standings.length > 0) workspace.standings = afterTick(rules, state, standings);
    replace: ''
  - id: answer-not-remembered
    error: A commit by termination leaves no answer, so the retry runs again.
    world: plain
    file: transactions/commit/participant.ts
    find: if (answer !== null) remember(state.sessions, answer, answer.response);
    replace: ''
  - id: retry-while-in-doubt
    error: A restarted coordinator begins a request again whose first attempt is in doubt.
    world: plain
    file: transactions/commit/requests.ts
    find: answer?.client === client && answer.sequence === sequence
    replace: 'false'
