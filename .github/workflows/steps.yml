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
    runs-on: ubuntu-latest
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
          go-version-file: go.mod
      - uses: actions/setup-python@v7
        with:
          python-version: "3.11"
      - run: bash "$SCRIPT" "$STEP"
        env:
          STEP: ${{ matrix.step }}
