import type { FigureToggle } from '../../ui/stage/figureViews.tsx'

type MesosToggleName =
  | 'drf'
  | 'dominant'
  | 'partitions'
  | 'times'
  | 'schedule'
  | 'utilization'
  | 'offers'
  | 'locks'
  | 'tasks'
  | 'blocked'
  | 'executors'
  | 'shares'
  | 'files'
  | 'messages'

export type MesosToggles = Readonly<Record<MesosToggleName, boolean>>

const togglesWithDrf = (isDrfOn: boolean): readonly FigureToggle<MesosToggleName>[] => [
  { name: 'drf', label: 'Dominant share diagram', on: isDrfOn },
  { name: 'dominant', label: 'Largest shares instead of CPU shares', on: false },
  { name: 'partitions', label: 'Static partitions, for comparison', on: false },
  { name: 'times', label: 'Time chart', on: false },
  { name: 'utilization', label: 'Utilization in the time chart', on: false },
  { name: 'schedule', label: 'Schedule with faults', on: false },
  { name: 'offers', label: 'Offers', on: true },
  { name: 'locks', label: 'Locks on offered resources', on: false },
  { name: 'tasks', label: 'Task lists', on: true },
  { name: 'blocked', label: 'Tasks that must start together', on: false },
  { name: 'executors', label: 'Executors', on: true },
  { name: 'shares', label: 'Shares', on: true },
  { name: 'files', label: 'Input files', on: true },
  { name: 'messages', label: 'Messages', on: true },
]

const CLUSTER_TOGGLES = togglesWithDrf(false)
const DRF_TOGGLES = togglesWithDrf(true)

type FrameworkLimits = readonly { readonly tasksPerOffer?: number | null }[]

export const doFrameworksTakeTurns = (frameworks: FrameworkLimits): boolean =>
  frameworks.length > 1 && frameworks.every(({ tasksPerOffer }) => tasksPerOffer === 1)

/**
 * Returns the figure's toggles. The dominant share diagram is the default in the setting of the DRF paper:
 * several frameworks share one pool of resources, and launch one task at a time.
 */
export function listMesosToggles(
  agentCount: number,
  frameworks: FrameworkLimits,
): readonly FigureToggle<MesosToggleName>[] {
  return agentCount === 1 && doFrameworksTakeTurns(frameworks) ? DRF_TOGGLES : CLUSTER_TOGGLES
}
