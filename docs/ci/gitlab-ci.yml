# Copy to .gitlab-ci.yml, and replace `production` with your folder of configuration files.
# docs/guides/ci.md explains each job.
stages: [chaos, trend]

variables:
  # Where npm gets Blackstart. For a private repository, see docs/guides/ci.md in Blackstart's folder.
  BLACKSTART_SOURCE: "" # TODO: Blackstart's git URL as git+URL#COMMIT, or its tarball in this repository as ./PATH

# Use a runner with the shell executor, on a Linux machine with Docker and Node 26 or later.
# It must run one job at a time: `limit = 1` in its config.toml. Docker in Docker is not needed.
default:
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

gate:
  stage: chaos
  # Add no `changes`: if pipelines must succeed, a merge request without one cannot be merged.
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    # The merge needs the commit at which the two branches diverged.
    GIT_DEPTH: '0'
  script:
    - |
      if [ "$CI_PROJECT_ID" != "$CI_MERGE_REQUEST_PROJECT_ID" ]; then
        echo "A fork's copy of the target branch may be out of date. Run this pipeline in the parent project."
        exit 64
      fi
    # GitLab checks out the source branch without the target's newer commits. Merge them in, locally.
    - git fetch origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
    - git worktree add --force --detach before FETCH_HEAD
    - git -c user.name=ci -c user.email=ci@localhost merge --no-edit FETCH_HEAD
    # Merge only if the gate passes. Every other verdict, including `unknown`, fails this job.
    - |
      # A reviewer's label accept:PATTERN accepts a difference that no run can test.
      set -f; set --; IFS=,
      for label in $CI_MERGE_REQUEST_LABELS; do case "$label" in accept:*) set -- "$@" "--accept=${label#accept:}" ;; esac; done
      set +f; unset IFS
      if git diff --no-index --quiet before/production production; then
        echo "The merge changes nothing in production." > gate.md
      else
        blackstart gate --baseline before/production --candidate production --budget 30m --format markdown "$@" > gate.md
      fi
  after_script:
    - if [ -f gate.md ]; then cat gate.md; fi
  artifacts:
    when: always
    # The merge request links to the summary and the reports.
    expose_as: gate
    paths: [gate.md, reports/]
    expire_in: 30 days

night:
  stage: chaos
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  # This many jobs each do their share of the trials. Add runners and jobs to finish sooner.
  parallel: 4
  variables:
    # The arguments of `blackstart run`. Replace them with your own, such as
    # `galera-kill --config galera=production/mysql --trials 10`, or `scenarios/` for a folder of scenario files.
    SCENARIOS: galera-kill galera-black-start redis-process memcached-losses
  script:
    # The next job gives the verdict. After an error, the second call runs only the trials without a verdict.
    - |
      shard() { blackstart run $SCENARIOS --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --reports shards || [ $? -le 2 ]; }
      shard || shard
  artifacts:
    when: always
    paths: [shards/]
    reports:
      junit: shards/*/*-*/junit.xml
    expire_in: 30 days

trend:
  stage: trend
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  # The cache keeps the earlier nightly runs, and each runner has its own. Give this tag to exactly one runner.
  tags: [chaos-trend]
  cache:
    key: nights
    paths: [nights/]
    when: always
  script:
    - |
      blackstart merge shards --reports nights || merged=$?
      blackstart trend --reports nights --keep 30d --check || trend=$?
      exit "${merged:-${trend:-0}}"
  artifacts:
    when: always
    paths: [nights/index.html, nights/merge-*]
    expire_in: 90 days
