name: Run a drill with the packaged app
description: Runs drill D01 with the muster command of the unpacked app in release/.

runs:
  using: composite
  steps:
    - shell: bash
      run: |
        launcher=$(find release -ipath '*/resources/bin/muster*' -type f -print -quit)
        "$launcher" drill run D01 --operator reference --hold 2s
