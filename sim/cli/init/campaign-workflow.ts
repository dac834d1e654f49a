/** What `init --campaign` writes for GitHub Actions. */

export const nightlyWorkflow = (install: string, scenarios: readonly string[]) => `name: campaign
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions: { contents: read }
concurrency: campaign
jobs:
  campaign:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: ${install}
      # Earlier campaigns are needed to tell which findings are new.
      - uses: actions/cache/restore@v6
        with:
          path: out/campaigns
          key: campaigns-\${{ github.run_id }}-\${{ github.run_attempt }}
          restore-keys: campaigns-
      - name: Keep the last 14 campaigns
        run: ls -d out/campaigns/*/ 2>/dev/null | head -n -14 | xargs rm -rf
      # Add each new scenario to this command.
      - run: >-
          npx --no schism campaign start ${scenarios.join(' ')} --time 1h
          --strict
          --out out/report.html --junit out/junit.xml
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: out/campaigns
          key: campaigns-\${{ github.run_id }}-\${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: campaign
          path: |
            out
            !out/**/journal.jsonl
`;
