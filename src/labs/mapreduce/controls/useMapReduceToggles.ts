import { use, useMemo } from 'react'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { indexItemsBy } from '../../../engine/text/collections.ts'
import { isBuildScenarioName } from '../../../narration/story/finishedRun.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { useIsSteppingByKeySteps } from '../../../store/player/player.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import type { FigureToggle, FigureViews } from '../../../ui/stage/figureViews.tsx'
import { NodeMenusInStackLayerContext } from '../../../ui/stage/stackLayerContext.ts'
import { type DiagramToggleName, listDiagramToggles } from '../diagrams/diagramToggles.ts'
import { JOB_FIGURE_TOGGLES } from '../model/toggles.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { useMapReduceScenario } from '../typedRun.ts'

export const HDFS_FIGURE_TOGGLES = [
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

/** The labels of the toggles whose default depends on the run. */
export const RUN_DEPENDENT_LABELS = {
  nodes: 'Nodes and control messages',
  machines: 'HDFS blocks',
  heartbeats: 'Heartbeats',
  daemons: 'Daemons',
} as const

type StageToggle = FigureToggle<
  | (typeof HDFS_FIGURE_TOGGLES)[number]['name']
  | (typeof JOB_FIGURE_TOGGLES)[number]['name']
  | keyof typeof RUN_DEPENDENT_LABELS
  | 'workers'
  | DiagramToggleName
>

export const MACHINES_TOGGLE: StageToggle = { name: 'workers', label: 'Machines', on: false }

/**
 * If an author shows the machines in every key step, the generated steps and the outcome stay in that view. "Build your
 * own" needs it too, because it has every worker and every replica.
 */
export const opensOnMachines = (
  { beats = [], basedOn }: Pick<MapReduceScenario, 'beats' | 'basedOn'> = {},
  builtIn?: string,
): boolean => isBuildScenarioName(builtIn ?? basedOn) || (beats.length > 0 && beats.every(({ show }) => show?.workers))

const isMachinesToggle = ({ name }: StageToggle) => name === MACHINES_TOGGLE.name

interface ShownToggles {
  readonly toggles: readonly StageToggle[]
  readonly showsHdfs: boolean
}

/** The built-in job that teaches the structure of the cluster. It opens with the HDFS figure. */
const CLUSTER_SCENARIO = 'mapreduce-hdfs-cluster'
/** This scenario teaches the overview diagram of the MapReduce paper. */
const OVERVIEW_SCENARIO = 'mapreduce-overview'

/** Heartbeats explain something only in a run in which they stop, so only a fault turns them on by default. */
const isFault = (action: ScenarioAction) => action.do === 'crash' || action.do === 'partition'

/** The figure's toggles. They depend on the figure that is shown: a view of the job, or HDFS. */
export function useMapReduceToggles(): ShownToggles {
  const scenario = useMapReduceScenario()
  const builtIn = useSession((session) => session.opened?.source.builtIn)
  const isInKeySteps = useIsSteppingByKeySteps()
  const chosen = useView((view) => view.toggles.machines)
  const hasFault = useSession(
    ({ opened }) => opened !== undefined && scenarioOfCurrentBranch(opened).actions.some(isFault),
  )
  // In the stack, Mesos decides where a task can run, so the reasons of the Machines view would be wrong.
  const isStackLayer = use(NodeMenusInStackLayerContext) !== undefined
  return useMemo(() => {
    const shown = selectToggles(scenario, builtIn, isInKeySteps, chosen, hasFault)
    return isStackLayer ? { ...shown, toggles: shown.toggles.filter((toggle) => !isMachinesToggle(toggle)) } : shown
  }, [scenario, builtIn, isInKeySteps, chosen, hasFault, isStackLayer])
}

/**
 * Lists the toggles of both the job figure and the HDFS figure, because a key step can switch from one figure to
 * the other.
 */
export function listMapReduceToggles(scenario: MapReduceScenario): readonly StageToggle[] {
  const all = [false, true].flatMap((machines) => selectToggles(scenario, undefined, true, machines).toggles)
  return [...indexItemsBy(all, (toggle) => toggle.name).values()]
}

/** @param chosen the state of the toggle for the HDFS figure, or undefined if the user has not changed it. */
function selectToggles(
  scenario: MapReduceScenario | undefined,
  builtIn: string | undefined,
  isInKeySteps: boolean,
  chosen: boolean | undefined,
  hasFault = scenario?.actions.some(isFault) ?? false,
): ShownToggles {
  const hasJob = scenario?.config?.input !== undefined
  const diagrams = (showsHdfs: boolean) => (scenario ? listDiagramToggles(scenario, showsHdfs) : [])
  const machines: StageToggle = {
    name: 'machines',
    label: RUN_DEPENDENT_LABELS.machines,
    on: (builtIn ?? scenario?.basedOn) === CLUSTER_SCENARIO,
  }
  if (!hasJob || (chosen ?? machines.on)) {
    const toggles: StageToggle[] = [
      ...(hasJob ? [machines, MACHINES_TOGGLE] : []),
      ...HDFS_FIGURE_TOGGLES,
      { name: 'heartbeats', label: RUN_DEPENDENT_LABELS.heartbeats, on: !hasJob && hasFault },
      { name: 'daemons', label: RUN_DEPENDENT_LABELS.daemons, on: hasJob },
      ...diagrams(true),
    ]
    return { toggles, showsHdfs: true }
  }
  // In Key steps mode, the row of nodes is hidden by default, because the key steps are about the data. The row is
  // shown if any key step is about the master.
  const on =
    !isInKeySteps || (scenario?.beats ?? []).some(({ subjects }) => subjects?.nodes?.includes(MAPREDUCE_MASTER))
  return {
    toggles: [
      { name: 'nodes', label: RUN_DEPENDENT_LABELS.nodes, on },
      ...JOB_FIGURE_TOGGLES,
      { ...MACHINES_TOGGLE, on: opensOnMachines(scenario, builtIn) },
      machines,
      ...diagrams(false),
    ],
    showsHdfs: false,
  }
}

/** Returns the named views of a job. A lesson about another figure offers that figure in place of the schedule. */
export function useViewsOfJob({ scenario, source }: MapReduceRun): FigureViews | undefined {
  const hasMachines = useMapReduceToggles().toggles.some(isMachinesToggle)
  if (scenario.config.input === undefined) return undefined
  const diagrams = listDiagramToggles(scenario, false).map(({ name }) => name)
  const lesson = source.builtIn ?? scenario.basedOn
  const schedule = diagrams.includes('schedule') ? (['Schedule', 'schedule'] as const) : undefined
  if (!hasMachines) return schedule && ['Data flow', schedule]
  const views = ['Data flow', ['Machines', 'workers']] as const
  if (lesson === CLUSTER_SCENARIO) return [...views, ['HDFS', 'machines']]
  if (lesson === OVERVIEW_SCENARIO && diagrams.includes('overview')) return [...views, ['Overview', 'overview']]
  return [...views, schedule]
}
