# This action runs the Schism package that your project has installed. Use it after `npm ci`:
#
#   - uses: ./node_modules/schism
#     with: { scenarios: scenarios }
#
# The comment needs `permissions: { contents: read, pull-requests: write }`.
name: Schism
description: Runs or searches scenarios, uploads the traces of failures, and reports them on the pull request
inputs:
  scenarios:
    description: Scenario files or folders, one per line
    default: scenarios
  name:
    description: The name of the artifact and the comment; use a different one for each matrix job
    default: schism
  regressions:
    description: A folder of past failures to try first; new ones are uploaded with the traces
    default: ''
  command:
    description: search (with other faults and event orders) or run (each scenario once, as it is written)
    default: search
  runs:
    description: The number of runs for each scenario
    default: ''
  time:
    description: A time limit for each scenario, such as 60s
    default: ''
  seed:
    description: A number or any word; it overrides the scenario's seed
    default: ''
  jobs:
    description: The number of threads; the default is all CPU cores
    default: ''
  strategy:
    description: For search, one strategy instead of the mix of all
    default: ''
  faults:
    description: For search, inject only these faults, such as kill:worker,partition
    default: ''
  bounds:
    description: For protocols, the most that a run may have, such as crashes=1,restarts=0
    default: ''
  machine:
    description: For programs, harsh, linux or mild
    default: ''
  skip:
    description: Invariants that are not checked, one per line
    default: ''
  bin:
    description: The real server's executable; with several, one program=path per line
    default: ''
  strict:
    description: With true, thin evidence makes a scenario inconclusive too
    default: 'false'
  require-all-runs:
    description: If true, a scenario is inconclusive if the time limit ends its runs
    default: 'false'
  max-failures:
    description: For search, look for up to this many distinct failures
    default: ''
  shrink-attempts:
    description: For search, shrink this many violations and save the shortest
    default: ''
  junit:
    description: A folder that gets a JUnit report for each scenario
    default: ''
  token:
    description: The token for posting the comment; leave it empty to post none. It must be that of the job or of an app, because only a bot's comment is updated
    default: ${{ github.token }}
outputs:
  traces:
    description: The folder with the traces and HTML reports of the scenarios that failed
    value: ${{ steps.run.outputs.traces }}
runs:
  using: composite
  steps:
    - id: run
      shell: bash
      run: node "$GITHUB_ACTION_PATH/dist/sim/frontends/action/main.js"
      env:
        INPUT_SCENARIOS: ${{ inputs.scenarios }}
        INPUT_NAME: ${{ inputs.name }}
        INPUT_REGRESSIONS: ${{ inputs.regressions }}
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_RUNS: ${{ inputs.runs }}
        INPUT_TIME: ${{ inputs.time }}
        INPUT_SEED: ${{ inputs.seed }}
        INPUT_JOBS: ${{ inputs.jobs }}
        INPUT_STRATEGY: ${{ inputs.strategy }}
        INPUT_FAULTS: ${{ inputs.faults }}
        INPUT_BOUNDS: ${{ inputs.bounds }}
        INPUT_MACHINE: ${{ inputs.machine }}
        INPUT_SKIP: ${{ inputs.skip }}
        INPUT_BIN: ${{ inputs.bin }}
        INPUT_STRICT: ${{ inputs.strict }}
        INPUT_REQUIRE_ALL_RUNS: ${{ inputs.require-all-runs }}
        INPUT_MAX_FAILURES: ${{ inputs.max-failures }}
        INPUT_SHRINK_ATTEMPTS: ${{ inputs.shrink-attempts }}
        INPUT_JUNIT: ${{ inputs.junit }}
        INPUT_TOKEN: ${{ inputs.token }}
    - if: failure() && steps.run.outputs.traces != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.run.outputs.artifact }}
        path: ${{ steps.run.outputs.traces }}
        if-no-files-found: ignore
