# Gates every change of a Compose project, and runs its scenarios each night.
# Blackstart must be a dependency in package.json. Give the project's secrets to the job with `env`.
name: blackstart

on:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

env:
  # The folder with blackstart.yaml.
  PROJECT: "."

jobs:
  blackstart:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      # GitHub checks out a merge of the pull request. Its first parent is the target branch.
      - uses: actions/checkout@v4
        with:
          fetch-depth: 2
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      # Every verdict except `pass` fails the job. A change that leaves the project as it is passes without a run.
      # `--accept shared` says that the change cannot alter pulled images or ignored files. Remove it if this job makes any.
      - if: github.event_name == 'pull_request'
        run: cd "$PROJECT" && npx --no blackstart gate --baseline HEAD^1 --accept shared --budget 40m --reports "$GITHUB_WORKSPACE/reports"
      - if: github.event_name != 'pull_request'
        run: cd "$PROJECT" && npx --no blackstart run --reports "$GITHUB_WORKSPACE/reports"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: reports
          path: reports
