import { distinctItems } from '../../src/engine/text/collections.ts'
import { listChordToggles, OTHER_ACTIONS_TOGGLE } from '../../src/labs/chord/model/ringToggles.ts'
import {
  HDFS_FIGURE_TOGGLES,
  MACHINES_TOGGLE,
  RUN_DEPENDENT_LABELS,
} from '../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { DIAGRAM_LABELS } from '../../src/labs/mapreduce/diagrams/diagramToggles.ts'
import { JOB_FIGURE_TOGGLES } from '../../src/labs/mapreduce/model/toggles.ts'
import { listMesosToggles } from '../../src/labs/mesos/toggles.ts'
import { FIGURE_TOGGLES_BY_DHT } from '../../src/labs/overlays/model/toggles.ts'
import { CART_TOGGLE, QUORUM_TOGGLES, TRADEOFFS_TOGGLE } from '../../src/labs/quorum/toggles.ts'
import { RAFT_TOGGLES } from '../../src/labs/raft/model/toggles.ts'
import { LINEAGE_TOGGLES } from '../../src/labs/spark/model/lineageToggles.ts'
import { STACK_VIEW_TOGGLES } from '../../src/labs/stack/scene.ts'
import { listThreadsPanelToggles } from '../../src/labs/threads/toggles.ts'
import { WEB_TIERS_TOGGLES } from '../../src/labs/tiers/toggles.ts'
import { BELIEFS_TOGGLE } from '../../src/ui/beliefs/beliefContext.ts'
import { PAGE_TOGGLES } from '../../src/ui/page/pageToggles.ts'
import type { FigureToggle } from '../../src/ui/stage/figureViews.tsx'
import { code, formatProse, formatTable } from './markdown.ts'

const togglesWithLabels = (labels: Readonly<Record<string, string>>, on: boolean): FigureToggle[] =>
  Object.entries(labels).map(([name, label]) => ({ name, label, on }))

/** A toggle whose label or default depends on the run is listed once for each case. */
const TOGGLES_BY_LAB_OR_PAGE: Readonly<Record<string, readonly FigureToggle[]>> = {
  quorum: [...QUORUM_TOGGLES, TRADEOFFS_TOGGLE, CART_TOGGLE, BELIEFS_TOGGLE],
  chord: [...listChordToggles({ routing: 'finger', successors: 2 }), OTHER_ACTIONS_TOGGLE, BELIEFS_TOGGLE],
  mesos: [
    ...[1, 2].flatMap((agents) => listMesosToggles(agents, [{ tasksPerOffer: 1 }, { tasksPerOffer: 1 }])),
    BELIEFS_TOGGLE,
  ],
  mapreduce: [
    ...JOB_FIGURE_TOGGLES,
    MACHINES_TOGGLE,
    ...[true, false].flatMap((on) => togglesWithLabels(RUN_DEPENDENT_LABELS, on)),
    ...HDFS_FIGURE_TOGGLES,
    ...togglesWithLabels(DIAGRAM_LABELS, false),
    BELIEFS_TOGGLE,
  ],
  spark: LINEAGE_TOGGLES,
  overlays: Object.values(FIGURE_TOGGLES_BY_DHT).flat(),
  raft: RAFT_TOGGLES,
  threads: [true, false].flatMap(listThreadsPanelToggles),
  tiers: WEB_TIERS_TOGGLES,
  stack: STACK_VIEW_TOGGLES,
  ...PAGE_TOGGLES,
}

/** One row for each key that the field `show` of a key step accepts in a lab or on a page. */
export function formatShowKeyTable(): string {
  const rows = Object.entries(TOGGLES_BY_LAB_OR_PAGE).flatMap(([owner, toggles]) =>
    distinctItems(toggles.map(({ name }) => name)).map((key) => {
      const cases = toggles.filter(({ name }) => name === key)
      const defaults = distinctItems(cases.map(({ on }) => on))
      return [
        code(key),
        code(owner),
        defaults.length === 1 ? code(String(defaults[0])) : 'depends on the run',
        formatProse(distinctItems(cases.map(({ label }) => label)).join(' / ')),
      ]
    }),
  )
  return formatTable(['Key', 'Lab or page', 'Default', 'Part of the screen'], rows)
}
