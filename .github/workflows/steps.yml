# Runs each step of .ci/run or .ci/full as a job of its own. The script supplies the list.
name: steps
on:
  workflow_call:
    inputs:
      script:
        type: string
        required: true
      minutes:
        type: number
        required: true
permissions:
  contents: read
env:
  SCRIPT: ${{ inputs.script }}
jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "steps=$(bash "$SCRIPT" --list)" >>"$GITHUB_OUTPUT"
  step:
    needs: list
    name: ${{ matrix.step }}
    runs-on: ubuntu-24.04 # the steps name packages of this release
    timeout-minutes: ${{ inputs.minutes }}
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # some tests build earlier releases
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27" # go.mod names the oldest patch release that works, and this is the latest
          check-latest: true
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: mamba-org/setup-micromamba@v3
        if: contains(fromJSON('["firefox", "kube", "vscode"]'), matrix.step)
        with:
          init-shell: none
      - name: Let Chromium use its sandbox, which Ubuntu's AppArmor rules prevent
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: bash "$SCRIPT" "$STEP"
        if: matrix.step != 'slurm'
        env:
          STEP: ${{ matrix.step }}
      - name: Run the step in Debian, whose Slurm it is written for
        if: matrix.step == 'slurm'
        run: |
          docker run --rm --privileged --volume "$PWD:/src:ro" --workdir /src golang:1.27-bookworm \
            sh -c 'git config --system safe.directory "*" && bash "$0" slurm' "$SCRIPT"
