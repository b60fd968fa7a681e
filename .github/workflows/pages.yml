name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read # Look up the site's URL.
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - name: Look up the site's URL
      run: |
        url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)
        echo "SITE_URL=$url" >>"$GITHUB_ENV"
      env:
        GH_TOKEN: ${{ github.token }}
    - run: make docs
      env:
        REPO_URL: ${{ github.server_url }}/${{ github.repository }}
    - uses: actions/upload-pages-artifact@v5
      with:
        path: _output/site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write # Prove to Pages which workflow deploys.
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
    - id: deploy
      uses: actions/deploy-pages@v5
