# Copy to .github/workflows/chaos.yml, and replace `production` with your folder of configuration files.
# docs/guides/ci.md explains each job.
name: chaos

on:
  # Add no `paths`: a required check whose workflow does not start blocks the merge.
  pull_request:
    types: [opened, reopened, synchronize, labeled, unlabeled]
  merge_group:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

env:
  # Where npm gets Blackstart. For a private repository, see docs/guides/ci.md in Blackstart's folder.
  BLACKSTART_SOURCE: "" # TODO: Blackstart's git URL as git+URL#COMMIT, or its tarball in this repository as ./PATH

jobs:
  gate:
    if: github.event_name == 'pull_request' || github.event_name == 'merge_group'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      # GitHub checks out a merge of the pull request. Its first parent is the target branch.
      BLACKSTART_BASELINE: ${{ github.event.merge_group.base_sha || 'HEAD^1' }}
      BLACKSTART_LABELS: ${{ join(github.event.pull_request.labels.*.name, ',') }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Install Blackstart
        run: |
          case "$BLACKSTART_SOURCE" in
            *://* | ./*.tgz | /*.tgz) ;;
            *) echo "Set BLACKSTART_SOURCE in this pipeline to Blackstart's git URL, or to ./PATH of its tarball."; exit 64 ;;
          esac
          npm install --prefix "$RUNNER_TEMP/blackstart" --allow-git=all --allow-remote=all "$BLACKSTART_SOURCE"
          echo "$RUNNER_TEMP/blackstart/node_modules/.bin" >> "$GITHUB_PATH"
      - run: git worktree add --force --detach before "$BLACKSTART_BASELINE"
      # Merge only if the gate passes. Every other verdict, including `unknown`, fails this job.
      # The gate adds its summary to the page of this job.
      - name: Compare the merge result with the target branch
        run: |
          # A reviewer's label accept:PATTERN accepts a difference that no run can test.
          set -f; set --; IFS=,
          for label in $BLACKSTART_LABELS; do case "$label" in accept:*) set -- "$@" "--accept=${label#accept:}" ;; esac; done
          set +f; unset IFS
          if git diff --no-index --quiet before/production production; then
            echo "The merge changes nothing in production."
          else
            blackstart doctor
            blackstart gate --baseline before/production --candidate production --budget 30m "$@"
          fi
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: gate-${{ github.run_attempt }}
          path: reports

  night:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # Each entry is one runner, which does its share of the trials. Add entries to finish sooner.
        shard: [1, 2, 3, 4]
    env:
      # The arguments of `blackstart run`. Replace them with your own, such as
      # `galera-kill --config galera=production/mysql --trials 10`, or `scenarios/` for a folder of scenario files.
      SCENARIOS: galera-kill galera-black-start redis-process memcached-losses
      SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Install Blackstart
        run: |
          case "$BLACKSTART_SOURCE" in
            *://* | ./*.tgz | /*.tgz) ;;
            *) echo "Set BLACKSTART_SOURCE in this pipeline to Blackstart's git URL, or to ./PATH of its tarball."; exit 64 ;;
          esac
          npm install --prefix "$RUNNER_TEMP/blackstart" --allow-git=all --allow-remote=all "$BLACKSTART_SOURCE"
          echo "$RUNNER_TEMP/blackstart/node_modules/.bin" >> "$GITHUB_PATH"
      # The next job gives the verdict. After an error, the second call runs only the trials without a verdict.
      - run: |
          # shellcheck disable=SC2086 # SCENARIOS is several arguments.
          shard() { blackstart run $SCENARIOS --shard "$SHARD" --reports shards || [ $? -le 2 ]; }
          shard || shard
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: shard-${{ matrix.shard }}-${{ github.run_attempt }}
          path: shards

  trend:
    needs: night
    if: always() && needs.night.result != 'skipped'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Install Blackstart
        run: |
          case "$BLACKSTART_SOURCE" in
            *://* | ./*.tgz | /*.tgz) ;;
            *) echo "Set BLACKSTART_SOURCE in this pipeline to Blackstart's git URL, or to ./PATH of its tarball."; exit 64 ;;
          esac
          npm install --prefix "$RUNNER_TEMP/blackstart" --allow-git=all --allow-remote=all "$BLACKSTART_SOURCE"
          echo "$RUNNER_TEMP/blackstart/node_modules/.bin" >> "$GITHUB_PATH"
      # Restore the earlier nightly runs. A cache cannot be overwritten, so each pipeline saves a new one.
      - uses: actions/cache/restore@v5
        with:
          path: reports
          key: nights-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: nights-
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: shards
      - name: Keep only the last attempt of a shard that was run again
        run: |
          for attempt in shards/shard-*-*; do
            last=$(printf '%s\n' "${attempt%-*}"-* | sort -V | tail -n 1)
            [ "$attempt" = "$last" ] || rm -r "$attempt"
          done
      - name: Merge the shards, and compare with earlier nights
        run: |
          blackstart merge shards || merged=$?
          blackstart trend --keep 30d --check || trend=$?
          exit "${merged:-${trend:-0}}"
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: reports
          key: nights-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: trend-${{ github.run_attempt }}
          path: reports
