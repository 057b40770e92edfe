# Publishes the laboratory as a web page. Once: Settings → Pages → Source: GitHub Actions.
# Git ignores the course file, so its text comes from the repository's secret COURSE_FILE.
name: site
on:
  workflow_dispatch:
    inputs:
      only:
        description: The exercises to publish, such as 03a,10a. If empty, those in the secret COURSE_FILE, or all. Without that secret, your course file does not apply.
        required: false
permissions:
  contents: read
  pages: write
  id-token: write
concurrency: pages
jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the course file may name a version, which is derived from the tags
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27" # go.mod names the oldest patch release that works, and this is the latest
          check-latest: true
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - name: Build the site
        run: |
          course=none
          if [ -n "$COURSE_FILE" ]; then
            course=$RUNNER_TEMP/course.yaml
            printf '%s\n' "$COURSE_FILE" >"$course"
          elif [ -e course.yaml ] || [ -e course.yml ]; then
            course=
          else
            echo "::warning::There is no secret COURSE_FILE, so the site has the default points and shows the answers to predictions."
          fi
          go run . site "$RUNNER_TEMP/site" --only "$ONLY" --course "$course"
        env:
          COURSE_FILE: ${{ secrets.COURSE_FILE }}
          ONLY: ${{ inputs.only }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
          include-hidden-files: true
      - id: deploy
        uses: actions/deploy-pages@v5
