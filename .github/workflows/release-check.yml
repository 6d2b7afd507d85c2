name: Release check

on:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    strategy:
      fail-fast: false
      matrix:
        part: [images, versions, shapes, long, variants, installed-command, faults, lock-faults, migration, upgrade, console, programs, simulation]
    uses: ./.github/workflows/script.yml
    with:
      command: .ci/release ${{ matrix.part }}
      name: ${{ matrix.part }}
