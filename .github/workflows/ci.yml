name: ci
on: [push, pull_request]
permissions:
  contents: read
jobs:
  run:
    uses: ./.github/workflows/steps.yml
    with:
      script: .ci/run
      minutes: 40
  macos:
    runs-on: macos-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27" # go.mod names the oldest patch release that works, and this is the latest
          check-latest: true
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: bash .ci/run system
