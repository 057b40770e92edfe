# The step "seeds" takes fresh seeds each night, and prints the first.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  full:
    uses: ./.github/workflows/steps.yml
    with:
      script: .ci/full
      minutes: 240
