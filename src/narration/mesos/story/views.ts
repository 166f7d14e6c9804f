// Chooses the view of the figure for a key step or the outcome.
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import { resourcesFit, subtractResources, sumResources } from '../../../protocols/mesos/resources.ts'
import { mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import type { StoryStep } from '../../story/labStory.ts'
import {
  type FinishedMesosRun,
  findMesosFinishTime,
  fitsOnSomeMesosAgent,
  listMesosTaskHistories,
  listRemainingMesosAgents,
} from './tasks.ts'

/** Long enough for the master to notice an early crash. */
export const CONTINUED_MESOS_RUN_ms = 110_000

export function chooseMesosOutcomeView(
  run: FinishedMesosRun,
  isFailure: boolean,
  isAboutTime: boolean,
): Pick<StoryStep, 'show'> {
  if (isAboutSchedule(run, isFailure, isAboutTime)) return { show: { schedule: true } }
  const hasWaitingTasks = listMesosTaskHistories(run).some(({ execution }) => execution === undefined)
  return hasWaitingTasks && !isFailure ? keepShareDiagram(run) : {}
}

/** Once all tasks have finished, the cluster is empty, and only the schedule shows the effect of a change. */
function isAboutSchedule(run: FinishedMesosRun, isFailure: boolean, isAboutTime: boolean): boolean {
  if (run.changes.length > 0 && (run.scenario.until_ms ?? 0) >= CONTINUED_MESOS_RUN_ms) return true
  const finish_us = findMesosFinishTime(listMesosTaskHistories(run))
  if (finish_us === undefined || run.original === undefined || isFailure) return false
  if (isAboutTime && run.changes.some(({ step }) => step.time_us < finish_us)) return true
  // A long wait after the last task, for an idle agent that has crashed, would fill the chart.
  if (run.end.now_us > 2 * finish_us) return false
  // With one agent, other settings are about the shares, which have their own diagram.
  if (run.changes.length === 0) return mesosNodesWithRole(run.end, 'agent').length > 1
  return run.changes.every(({ step }) => step.time_us < finish_us)
}

/** A DRF lesson with one agent has drawn the shares as bars. With more agents, the user wants to compare these bars. */
export function keepShareDiagram(run: FinishedMesosRun, frame = run.end): Pick<StoryStep, 'show'> {
  const { changes, original, scenario } = run
  const isComparable =
    original !== undefined &&
    listRemainingMesosAgents(original.end).length === 1 &&
    scenario.config.frameworks.every(({ tasksPerOffer }) => tasksPerOffer === 1) &&
    changes.every(({ action }) => action.do === 'addAgent')
  return isComparable && !isFragmented(frame) ? { show: { drf: true } } : {}
}

/** Whether a waiting task fits into the sum of the free resources, which the diagram draws, but on no single agent. */
function isFragmented(frame: FinishedMesosRun['end']): boolean {
  const agents = activeAgents(leadingMasterState(frame))
  const free = sumResources(agents.map(([, { total, allocated }]) => subtractResources(total, allocated)))
  return mesosNodesWithRole(frame, 'framework')
    .flatMap(([, { tasks }]) => Object.values(tasks))
    .some((task) => task.state === 'waiting' && resourcesFit(task, free) && !fitsOnSomeMesosAgent(frame, task))
}
