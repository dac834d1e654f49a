# Runs the package that the project has installed, so it is used from there, after `npm ci`:
#
#   - uses: ./node_modules/schism
#
# The comment needs `permissions: { contents: read, pull-requests: write }`.
name: Schism
description: Runs scenarios, keeps the traces of failures, and tells their story on the pull request
inputs:
  scenarios:
    description: Scenario files or folders, one a line
    default: scenarios
  name:
    description: Names the artefact and the comment; each job of a matrix needs its own
    default: schism
  token:
    description: For the comment; empty for none
    default: ${{ github.token }}
outputs:
  traces:
    description: The folder with the traces and pages of the scenarios that failed
    value: ${{ steps.run.outputs.traces }}
runs:
  using: composite
  steps:
    - id: run
      shell: bash
      run: node "$GITHUB_ACTION_PATH/dist/sim/action/main.js"
      env:
        INPUT_SCENARIOS: ${{ inputs.scenarios }}
        INPUT_NAME: ${{ inputs.name }}
        INPUT_TOKEN: ${{ inputs.token }}
    - if: failure() && steps.run.outputs.traces != ''
      uses: actions/upload-artifact@v4
      with:
        name: ${{ inputs.name }}
        path: ${{ steps.run.outputs.traces }}
        if-no-files-found: ignore
