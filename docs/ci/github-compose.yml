# Gates every change of a playbook or a Compose project, and runs its scenarios each night.
# Give the project's secrets to the job with `env`.
name: blackstart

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
  # For the comment with the gate's summary.
  pull-requests: write

# One job at a time writes the comment of a pull request, or the history of a branch.
concurrency: blackstart-${{ github.ref }}

env:
  # The folder with blackstart.yaml. Blackstart does not get this variable, because your files may have their own.
  PROJECT: "."
  # Where npm gets Blackstart. For a private repository, see docs/guides/ci.md in Blackstart's folder.
  BLACKSTART_SOURCE: "" # TODO: Blackstart's git URL as git+URL#COMMIT, or its tarball in this repository as ./PATH

jobs:
  blackstart:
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
          # The project's own code must not find the token, which may write to pull requests.
          persist-credentials: false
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
      # The gate reuses earlier runs of the baseline. A cache cannot be overwritten, so each job saves a new one.
      - uses: actions/cache/restore@v5
        with:
          path: reports/baselines
          key: blackstart-baselines-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: blackstart-baselines-
      # The trend compares a nightly run with the earlier ones.
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        uses: actions/cache/restore@v5
        with:
          path: reports/runs.jsonl
          key: blackstart-history-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: blackstart-history-
      # Every verdict except `pass` fails the job. A change of documentation passes without a run.
      - if: github.event_name == 'pull_request' || github.event_name == 'merge_group'
        run: |
          # A reviewer's label accept:PATTERN accepts a difference that no run can test.
          set -f; set --; IFS=,
          for label in $BLACKSTART_LABELS; do case "$label" in accept:*) set -- "$@" "--accept=${label#accept:}" ;; esac; done
          set +f; unset IFS
          cd "$PROJECT" && env -u PROJECT blackstart gate --baseline "$BLACKSTART_BASELINE" --budget 40m --reports "$GITHUB_WORKSPACE/reports" "$@"
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: |
          cd "$PROJECT"
          env -u PROJECT blackstart run --reports "$GITHUB_WORKSPACE/reports" || ran=$?
          blackstart trend --check --reports "$GITHUB_WORKSPACE/reports" || trend=$?
          exit "${ran:-${trend:-0}}"
      # The token of a fork's pull request cannot write. The page of the job has the summary too.
      - name: Put the gate's summary into one comment
        if: always() && github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository
        continue-on-error: true
        env:
          BLACKSTART_COMMENT_TOKEN: ${{ github.token }}
          BLACKSTART_PULL_REQUEST: ${{ github.event.pull_request.number }}
          BLACKSTART_COMMIT: ${{ github.event.pull_request.head.sha }}
        run: |
          issues="$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues"
          comments="$issues/$BLACKSTART_PULL_REQUEST/comments"
          api() { printf 'Authorization: Bearer %s' "$BLACKSTART_COMMENT_TOKEN" | curl -fsS --max-time 60 -H @- -H 'Content-Type: application/json' "$@"; }
          work=$(mktemp -d); trap 'rm -r "$work"' EXIT
          # The summary has text from the project. It goes from file to file, so that no shell expands it.
          cat reports/gate-*/summary.md > "$work/summary" || echo 'The gate ended without a verdict. See the log of the job.' > "$work/summary"
          mark=$(jq -nr '"<!-- blackstart gate: \(env.PROJECT | @uri) -->"')
          # GitHub refuses a comment of more than 65,536 characters.
          jq -Rs --arg top "$mark" --arg commit "$BLACKSTART_COMMIT" --arg job "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID" '
            (if length > 60000 then " This summary is cut short." else "" end) as $cut
            | {body: "\($top)\nThe gate for \($commit). [The job](\($job)) has the full report.\($cut)\n\n\(.[:60000])"}' "$work/summary" > "$work/comment"
          page=0 id=
          while [ -z "$id" ]; do
            page=$((page + 1))
            api -o "$work/page" "$comments?per_page=100&page=$page"
            id=$(jq -r --arg top "$mark" 'first(.[] | select(.user.login == "github-actions[bot]" and (.body | startswith($top))) | .id)' "$work/page")
            [ "$(jq length "$work/page")" = 100 ] || break
          done
          if [ -z "$id" ]; then api -o /dev/null --data-binary "@$work/comment" "$comments"
          else api -o /dev/null --data-binary "@$work/comment" -X PATCH "$issues/comments/$id"; fi
      # GitHub gives the cache of a pull request to no branch, and to no other pull request.
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: reports/baselines
          key: blackstart-baselines-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always() && (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
        uses: actions/cache/save@v5
        with:
          path: reports/runs.jsonl
          key: blackstart-history-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: reports-${{ github.run_attempt }}
          path: reports
