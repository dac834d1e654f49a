# This action runs the Schism package that your project has installed. Use it after `npm ci`:
#
#   - uses: ./node_modules/schism
#
# The comment needs `permissions: { contents: read, pull-requests: write }`.
name: Schism
description: Runs scenarios, uploads the traces of failures, and reports them on the pull request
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
  token:
    description: The token for posting the comment; leave it empty to post none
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
        INPUT_TOKEN: ${{ inputs.token }}
    - if: failure() && steps.run.outputs.traces != ''
      uses: actions/upload-artifact@v4
      with:
        name: ${{ inputs.name }}
        path: ${{ steps.run.outputs.traces }}
        if-no-files-found: ignore
