name: nightly

# Runs the long searches with new seeds. Before a merge, the seeds are fixed.
on:
  schedule:
    - cron: '0 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    runs-on: ubuntu-latest
    # `.ci/run` installs a server and a browser from Debian.
    container: { image: 'node:26-bookworm', options: --init }
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          # The model loads the last release, so it needs all commits and tags.
          fetch-depth: 0
      # Without micromamba, Valkey 9 would come from Debian's unstable release, which changes daily.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory '*'
      # A search counts up from its seed, so the seeds of two days must be far apart.
      - name: Take the seed from the date
        run: |
          day=$(($(date +%s) / 86400))
          echo "SEED=${day}0000" >>"$GITHUB_ENV"
      - run: .ci/run --all --seed="$SEED" --against-release faults
      - name: The model of the cache store
        if: ${{ !cancelled() }}
        run: MODEL_SEED="$SEED" MODEL_OPERATIONS=200000 npx --yes pnpm@12 test packages/cache-manager/test/model
      - name: The explorer's planted bugs
        if: ${{ !cancelled() }}
        run: npx --yes pnpm@12 explore --planted-bugs
      - name: How to replay a finding
        if: failure()
        run: |
          tee -a "$GITHUB_STEP_SUMMARY" <<EOF
          Check out $GITHUB_SHA. To replay:
          - a finding of the model or the explorer, run the command that the log prints with it. For the step explorer-valkey, add --server valkey-9.
          - a finding of the store's model: MODEL_SEED=N npx --yes pnpm@12 test packages/cache-manager/test/model, with the seed that the log prints
          - a planted bug that was missed: npx --yes pnpm@12 explore --planted-bugs --plant NAME
          - episode N of chaos: npx --yes pnpm@12 chaos --seed $SEED --first N --episodes 1
          - the whole run: .ci/run --all --seed=$SEED --against-release faults
          EOF
