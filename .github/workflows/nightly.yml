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
    # A private repository has few free minutes, so there it runs only by hand.
    if: github.event_name == 'workflow_dispatch' || github.event.repository.visibility == 'public'
    uses: ./.github/workflows/steps.yml
    with:
      script: .ci/full
      minutes: 240
