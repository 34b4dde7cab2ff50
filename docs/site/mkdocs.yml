# The configuration of the manual's site. Build the site with docs/site/build.
site_name: Akkord
site_description: A durable, distributed task-graph runtime for the JVM
docs_dir: ..
site_dir: ../../target/manual
exclude_docs: /site/
not_in_nav: |
  /adr/0*
  /repository/
strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
hooks:
  - repository_pages.py
  - javadoc_pages.py

theme:
  name: material
  custom_dir: theme
  # Web fonts would be requested from another host.
  font: false
  logo: assets/logo.svg
  favicon: assets/logo.svg
  features:
    - content.code.copy
    - navigation.footer
    - navigation.tabs
    - toc.follow
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      toggle: { icon: material/weather-night, name: Switch to dark mode }
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      toggle: { icon: material/weather-sunny, name: Switch to light mode }
extra_css:
  - assets/manual.css
extra:
  # This script makes the search work in a page that is opened as a file.
  polyfills:
    - assets/iframe-worker/shim/index.js

plugins:
  - search:
      separator: '[\s\-,:;!?=\[\]()"`/]+|\.(?!\d)|&[lg]t;'
  - offline

markdown_extensions:
  - tables
  - toc:
      permalink: true
      toc_depth: 3
      # The anchors are the same as those that GitHub generates.
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }
  - pymdownx.highlight:
      pygments_lang_class: true
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format

nav:
  - Start:
      - Overview: README.md
      - installing.md
      - coming-from.md
  - Tutorials:
      - tutorials/first-program.md
      - tutorials/workflows.md
      - tutorials/tables.md
      - tutorials/streams.md
      - tutorials/learning.md
      - tutorials/faces.md
      - tutorials/cluster.md
  - Concepts:
      - concepts/graphs.md
      - concepts/durability.md
      - concepts/replay.md
      - concepts/scheduling.md
      - concepts/queries.md
      - concepts/event-time.md
      - concepts/cluster.md
  - How-to guides:
      - Tasks and graphs:
          - guides/graphs/graphs.md
          - guides/graphs/futures.md
          - guides/graphs/values.md
          - guides/graphs/sharing.md
          - guides/graphs/coordination.md
          - guides/graphs/partitioning.md
      - Applications:
          - guides/applications/project.md
          - guides/applications/code.md
          - guides/applications/testing.md
          - guides/applications/sweeps.md
      - Workflows:
          - guides/workflows/effects.md
          - guides/workflows/sagas.md
          - guides/workflows/signals.md
          - guides/workflows/deploys.md
          - guides/workflows/long-lives.md
          - guides/workflows/schedules.md
          - guides/workflows/collections.md
          - guides/workflows/spring.md
          - guides/workflows/transactions.md
      - Tables and SQL:
          - guides/tables/tables.md
          - guides/tables/sql.md
          - guides/tables/files.md
          - guides/tables/lakehouse.md
          - guides/tables/databases.md
      - Files and other collections:
          - guides/data/storage.md
          - guides/data/text-files.md
          - guides/data/bags.md
          - guides/data/arrays.md
          - guides/data/images.md
      - Streams:
          - guides/streams/streams.md
          - guides/streams/windows.md
          - guides/streams/state.md
          - guides/streams/connectors.md
          - guides/streams/kafka.md
          - guides/streams/mqtt.md
          - guides/streams/databases.md
      - Machine learning:
          - guides/learning/datasets.md
          - guides/learning/models.md
          - guides/learning/evaluation.md
          - guides/learning/networks.md
          - guides/learning/vision.md
      - Cluster operations:
          - guides/operations/cluster.md
          - guides/operations/security.md
          - guides/operations/sharing.md
          - guides/operations/high-availability.md
          - guides/operations/postgresql.md
          - guides/operations/kubernetes.md
          - guides/operations/scaling.md
          - guides/operations/backup.md
          - guides/operations/upgrading.md
          - guides/operations/journal.md
      - Monitoring and diagnosis:
          - guides/observability/console.md
          - guides/observability/monitoring.md
          - guides/observability/troubleshooting.md
          - guides/observability/doctor.md
  - Reference:
      - reference/commands.md
      - reference/sample-commands.md
      - reference/settings.md
      - reference/compatibility.md
      - reference/glossary.md
      - failure-model.md
      - performance.md
      - reference/journal-format.md
      - reference/graph-files.md
      - dependencies.md
      - repository/CHANGELOG.md
  - Javadoc: api/index.html
  - Development:
      - architecture.md
      - repository/CONTRIBUTING.md
      - development/extending.md
      - development/simulation.md
      - development/chaos.md
      - development/developer-commands.md
      - development/releasing.md
      - adr/README.md
