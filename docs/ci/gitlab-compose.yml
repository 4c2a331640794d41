# Gates every change of a playbook or a Compose project, and runs its scenarios in scheduled pipelines.
# Give the project's secrets as CI/CD variables. For the comment on a merge request, add the masked variable
# BLACKSTART_COMMENT_TOKEN: an access token with the scope `api` and the role Reporter.
#
# Use a runner with the shell executor, on a Linux machine with Docker, Node 26 or later, curl, jq, and Compose if you
# use it. It must run one job at a time: `limit = 1` in its config.toml.
variables:
  # The folder with blackstart.yaml. Blackstart does not get this variable, because your files may have their own.
  PROJECT: "."
  # Where npm gets Blackstart. For a private repository, see docs/guides/ci.md in Blackstart's folder.
  BLACKSTART_SOURCE: "" # TODO: Blackstart's git URL as git+URL#COMMIT, or its tarball in this repository as ./PATH

.blackstart:
  tags: [chaos]
  before_script:
    # Blackstart is installed outside the work tree, so that the gate does not see it as a change.
    - |
      case "$BLACKSTART_SOURCE" in
        *://* | ./*.tgz | /*.tgz) ;;
        *) echo "Set BLACKSTART_SOURCE in this pipeline to Blackstart's git URL, or to ./PATH of its tarball."; exit 64 ;;
      esac
      rm -rf "$CI_PROJECT_DIR.tmp/blackstart"
      npm install --prefix "$CI_PROJECT_DIR.tmp/blackstart" --allow-git=all --allow-remote=all "$BLACKSTART_SOURCE"
    - export PATH="$CI_PROJECT_DIR.tmp/blackstart/node_modules/.bin:$PATH"
  artifacts:
    when: always
    paths: [reports]

blackstart-gate:
  extends: .blackstart
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    # The merge needs the commit at which the two branches diverged.
    GIT_DEPTH: '0'
  # One job at a time writes the comment of a merge request.
  resource_group: blackstart-request-$CI_MERGE_REQUEST_IID
  # The gate reuses earlier runs of the baseline. A merge request writes only its own cache.
  # Add no `unprotect`: any branch could then replace the nightly runs.
  cache:
    - key: blackstart-night
      paths: [reports/baselines]
      policy: pull
    - key: blackstart-request-$CI_MERGE_REQUEST_IID
      paths: [reports/baselines]
      when: always
  script:
    - |
      if [ "$CI_PROJECT_ID" != "$CI_MERGE_REQUEST_PROJECT_ID" ]; then
        echo "A fork's copy of the target branch may be out of date. Run this pipeline in the parent project."
        exit 64
      fi
    # GitLab checks out the source branch without the target's newer commits. Merge them in, locally.
    - git fetch origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
    - git -c user.name=ci -c user.email=ci@localhost merge --no-edit FETCH_HEAD
    # Every verdict except `pass` fails the job. A change of documentation passes without a run.
    - |
      # A reviewer's label accept:PATTERN accepts a difference that no run can test.
      set -f; set --; IFS=,
      for label in $CI_MERGE_REQUEST_LABELS; do case "$label" in accept:*) set -- "$@" "--accept=${label#accept:}" ;; esac; done
      set +f; unset IFS
      cd "$PROJECT" && env -u PROJECT blackstart gate --baseline FETCH_HEAD --budget 40m --reports "$CI_PROJECT_DIR/reports" "$@"
  # Puts the gate's summary into one comment, after any verdict. A failure here does not fail the job.
  after_script:
    - |
      if [ -z "$BLACKSTART_COMMENT_TOKEN" ]; then
        echo "No comment was written. Set BLACKSTART_COMMENT_TOKEN, because the token of a job cannot write one."
        exit 0
      fi
      comments="$CI_API_V4_URL/projects/$CI_MERGE_REQUEST_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
      api() { printf 'Authorization: Bearer %s' "$BLACKSTART_COMMENT_TOKEN" | curl -fsS --max-time 60 -H @- -H 'Content-Type: application/json' "$@"; }
      work=$(mktemp -d); trap 'rm -r "$work"' EXIT
      # The summary has text from the project. It goes from file to file, so that no shell expands it.
      cat reports/gate-*/summary.md > "$work/summary" || echo 'The gate ended without a verdict. See the log of the job.' > "$work/summary"
      mark=$(jq -nr '"<!-- blackstart gate: \(env.PROJECT | @uri) -->"')
      # GitLab would run a line that begins with a slash as a quick action, so such a line gets a space.
      jq -Rs --arg top "$mark" --arg commit "$CI_COMMIT_SHA" --arg job "$CI_JOB_URL" '
        ("\n" + . | split("\r") | join("") | split("\n/") | join("\n /") | .[1:])
        | (if length > 60000 then " This summary is cut short." else "" end) as $cut
        | {body: "\($top)\nThe gate for \($commit). [The job](\($job)) has the full report.\($cut)\n\n\(.[:60000])"}' "$work/summary" > "$work/comment"
      api -o "$work/user" "$CI_API_V4_URL/user"
      page=0 id=
      while [ -z "$id" ]; do
        page=$((page + 1))
        api -o "$work/page" "$comments?per_page=100&page=$page"
        id=$(jq -r --arg top "$mark" --argjson me "$(jq .id "$work/user")" 'first(.[] | select(.author.id == $me and (.body | startswith($top))) | .id)' "$work/page")
        [ "$(jq length "$work/page")" = 100 ] || break
      done
      if [ -z "$id" ]; then api -o /dev/null --data-binary "@$work/comment" "$comments"
      else api -o /dev/null --data-binary "@$work/comment" -X PUT "$comments/$id"; fi

blackstart-run:
  extends: .blackstart
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  cache:
    - key: blackstart-night
      paths: [reports/baselines]
      when: always
    # The trend compares a nightly run with the earlier ones. Without a distributed cache, each runner has its own.
    - key: blackstart-history
      paths: [reports/runs.jsonl]
      when: always
  script:
    - |
      cd "$PROJECT"
      env -u PROJECT blackstart run --reports "$CI_PROJECT_DIR/reports" || ran=$?
      blackstart trend --check --reports "$CI_PROJECT_DIR/reports" || trend=$?
      exit "${ran:-${trend:-0}}"
