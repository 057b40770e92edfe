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
