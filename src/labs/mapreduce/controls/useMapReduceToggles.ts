import { useMemo } from 'react'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { indexItemsBy } from '../../../engine/text/collections.ts'
import { MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { useIsSteppingByKeySteps } from '../../../store/player/player.ts'
import { subjectsOfKeyStep } from '../../../store/player/sceneOfRun.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import type { FigureToggle, FigureViews } from '../../../ui/stage/figureViews.tsx'
import { type DiagramToggleName, listDiagramToggles } from '../diagrams/diagramToggles.ts'
import { JOB_FIGURE_TOGGLES } from '../model/toggles.ts'
import type { MapReduceScenario } from '../typedRun.ts'
import { useMapReduceScenario } from '../typedRun.ts'

const HDFS_FIGURE_TOGGLES = [
  { name: 'client', label: 'Client', on: true },
  { name: 'files', label: 'Files and their blocks', on: true },
  { name: 'highlight', label: 'Highlight the current blocks', on: true },
  { name: 'racks', label: 'Racks', on: true },
  { name: 'uplinks', label: 'Links between racks', on: false },
  { name: 'outage', label: 'Crashes as power failures', on: false },
  { name: 'diskFailure', label: 'Crashes without recovery as disk failures', on: false },
  { name: 'namenode', label: 'Namenode', on: true },
  { name: 'metadata', label: 'Namenode metadata', on: true },
  { name: 'durability', label: 'Metadata on disk and in memory', on: false },
  { name: 'pipeline', label: 'Pipelines and copies', on: true },
  { name: 'packets', label: 'Packets', on: false },
  { name: 'readPath', label: 'Read path', on: true },
  { name: 'reasons', label: 'Placement reasons', on: true },
  { name: 'disks', label: 'Disk usage', on: true },
] as const

type StageToggle = FigureToggle<
  | (typeof HDFS_FIGURE_TOGGLES)[number]['name']
  | (typeof JOB_FIGURE_TOGGLES)[number]['name']
  | 'nodes'
  | 'machines'
  | 'heartbeats'
  | 'daemons'
  | DiagramToggleName
>

interface ShownToggles {
  readonly toggles: readonly StageToggle[]
  readonly showsMachines: boolean
}

/** The built-in job that teaches the structure of the cluster. It opens with the machines view. */
const CLUSTER_SCENARIO = 'mapreduce-hdfs-cluster'
/** This scenario teaches the overview diagram of the MapReduce paper. */
const OVERVIEW_SCENARIO = 'mapreduce-overview'

/** Heartbeats explain something only in a run in which they stop, so only a fault turns them on by default. */
const isFault = (action: ScenarioAction) => action.do === 'crash' || action.do === 'partition'

/** The figure's toggles. They depend on the figure that is shown: a job's columns, or the machines. */
export function useMapReduceToggles(): ShownToggles {
  const scenario = useMapReduceScenario()
  const builtIn = useSession((session) => session.opened?.source.builtIn)
  const isInKeySteps = useIsSteppingByKeySteps()
  const chosen = useView((view) => view.toggles.machines)
  const hasFault = useSession(
    ({ opened }) => opened !== undefined && scenarioOfCurrentBranch(opened).actions.some(isFault),
  )
  return useMemo(
    () => selectToggles(scenario, builtIn, isInKeySteps, chosen, hasFault),
    [scenario, builtIn, isInKeySteps, chosen, hasFault],
  )
}

/**
 * Lists the toggles of both the job figure and the machines figure, because a key step can switch from one figure to
 * the other.
 */
export function listMapReduceToggles(scenario: MapReduceScenario): readonly StageToggle[] {
  const all = [false, true].flatMap((machines) => selectToggles(scenario, undefined, true, machines).toggles)
  return [...indexItemsBy(all, (toggle) => toggle.name).values()]
}

/** @param chosen the state of the "Machines and racks" toggle, or undefined if the user has not changed it. */
function selectToggles(
  scenario: MapReduceScenario | undefined,
  builtIn: string | undefined,
  isInKeySteps: boolean,
  chosen: boolean | undefined,
  hasFault = scenario?.actions.some(isFault) ?? false,
): ShownToggles {
  const hasJob = scenario?.config?.input !== undefined
  const diagrams = (showsMachines: boolean) => (scenario ? listDiagramToggles(scenario, showsMachines) : [])
  const machines: StageToggle = {
    name: 'machines',
    label: 'Machines and racks',
    on: (builtIn ?? scenario?.basedOn) === CLUSTER_SCENARIO,
  }
  if (!hasJob || (chosen ?? machines.on)) {
    const toggles: StageToggle[] = [
      ...(hasJob ? [machines] : []),
      ...HDFS_FIGURE_TOGGLES,
      { name: 'heartbeats', label: 'Heartbeats', on: !hasJob && hasFault },
      { name: 'daemons', label: 'Daemons', on: hasJob },
      ...diagrams(true),
    ]
    return { toggles, showsMachines: true }
  }
  // In Key steps mode, the row of nodes is hidden by default, because the key steps are about the data. The row is
  // shown if any key step is about the master.
  const on =
    !isInKeySteps ||
    (scenario?.beats ?? []).some((beat) => subjectsOfKeyStep('mapreduce', beat).nodes?.includes(MAPREDUCE_MASTER))
  return {
    toggles: [
      { name: 'nodes', label: 'Nodes and control messages', on },
      ...JOB_FIGURE_TOGGLES,
      machines,
      ...diagrams(false),
    ],
    showsMachines: false,
  }
}

/** Returns the named views of a job. A run without a job has only the machines. */
export function listViewsOfJob(scenario: MapReduceScenario, builtIn: string | undefined): FigureViews | undefined {
  if (scenario.config.input === undefined) return undefined
  const diagrams = listDiagramToggles(scenario, false).map(({ name }) => name)
  const machines = ['Machines', 'machines'] as const
  if ((builtIn ?? scenario.basedOn) === OVERVIEW_SCENARIO && diagrams.includes('overview'))
    return ['Data flow', ['Overview', 'overview'], machines]
  return ['Data flow', machines, diagrams.includes('schedule') ? ['Schedule', 'schedule'] : undefined]
}
