import { typedObjectKeys } from '../../../engine/text/collections.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { workerConfigsOf } from '../../../protocols/mapreduce/config.ts'
import type { FigureToggle } from '../../../ui/stage/figureViews.tsx'
import { canDrawExecutionOverview } from './executionSteps.ts'

/** The diagrams that can replace the figure. A key step selects a diagram by naming it in its `show` field. */
export const DIAGRAM_LABELS = {
  overview: 'Execution overview diagram',
  schedule: 'Task schedule diagram',
  cluster: 'Cluster diagram',
  repair: 'Repair time chart',
  race: 'Pipeline time chart',
  blockSize: 'Block size chart',
  placement: 'Effects of the placement',
} as const
export type DiagramToggleName = keyof typeof DIAGRAM_LABELS

const MAX_MACHINES = 6
const MAX_SCHEDULE_ROWS = 12
/** A smaller block has too few packets for the hops of its pipeline to overlap. */
const MIN_RACE_BYTES = 2 ** 20

/** A writer on a datanode stores the first replica locally, so its first hop says nothing about the network. */
function startsWithLargeRemoteWrite({ config, actions: [first] }: MapReduceScenario): boolean {
  if (first?.do !== 'write' || workerConfigsOf(config).some(({ name }) => name === first.client)) return false
  return Math.min(Number(first.bytes ?? 0), config.block_bytes) >= MIN_RACE_BYTES
}

/**
 * Returns the toggles for the diagrams that apply to the scenario and can fit all its tasks or machines.
 */
export function listDiagramToggles(scenario: MapReduceScenario, showsHdfs: boolean): FigureToggle<DiagramToggleName>[] {
  const { config } = scenario
  const workers = workerConfigsOf(config)
  const hasJob = config.input !== undefined
  const hasFewMachines = workers.length <= MAX_MACHINES
  const isOffered: Record<DiagramToggleName, boolean> = {
    overview: !showsHdfs && canDrawExecutionOverview(config),
    schedule: !showsHdfs && workers.length <= MAX_SCHEDULE_ROWS,
    cluster: showsHdfs && hasJob && hasFewMachines,
    repair: !hasJob && hasFewMachines,
    race: !hasJob && hasFewMachines && startsWithLargeRemoteWrite(scenario),
    blockSize: !hasJob && hasFewMachines && config.replication === 1,
    placement: !hasJob && hasFewMachines && config.third_replica_rack !== undefined,
  }
  return typedObjectKeys(DIAGRAM_LABELS)
    .filter((name) => isOffered[name])
    .map((name) => ({ name, label: DIAGRAM_LABELS[name], on: false }))
}
