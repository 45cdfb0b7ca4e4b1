# UNTESTED: this workflow passes actionlint, but has not run on GitHub yet.
# A tag vVERSION publishes the images, the chart and the plugin. It needs the repository variables IMAGE_PREFIX (HOST/PATH) and
# REGISTRY_USER, and the secret REGISTRY_PASSWORD.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  IMAGE_PREFIX: ${{ vars.IMAGE_PREFIX }}
  REGISTRY_USER: ${{ vars.REGISTRY_USER }}
jobs:
  test:
    uses: ./.github/workflows/test.yaml
  files:
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/release files
      - uses: actions/upload-artifact@v7
        with:
          name: release-files-${{ matrix.architecture }}
          path: build/release-files
          if-no-files-found: error
  macos:
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: >-
          VCPKG_ROOT="$VCPKG_INSTALLATION_ROOT" charts/release.d/macos/plugin
          "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME" build/release-files
      - uses: actions/upload-artifact@v7
        with:
          name: release-files-macos
          path: build/release-files
          if-no-files-found: error
  images:
    needs: [test, files, macos]
    strategy:
      matrix:
        include:  # native runners, because compiling under emulation is many times slower
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/release images ${{ matrix.architecture }}
        env:
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
  publish:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write  # creates the release
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: release-files-*
          path: build
      - run: .ci/release publish
        env:
          GH_TOKEN: ${{ github.token }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
