// Finds the tasks that cannot go on at the end of a run, and their obstacles.

import { greatest } from 'd3-array'
import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import {
  hasStandbyMaster,
  isMesosLeaderUp,
  isPartitionedFromMesosLeader,
  leadingMasterState,
} from '../../../protocols/mesos/leader.ts'
import { isFrameworkRemoved, openOffersTo } from '../../../protocols/mesos/master/allocationState.ts'
import { mesosHasPendingWork } from '../../../protocols/mesos/progress.ts'
import {
  formatAmountInWords,
  formatResourcesInWords,
  nonzeroResourceKinds,
  resourceAmount,
  resourcesFit,
} from '../../../protocols/mesos/resources.ts'
import { findTaskAttempt } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf } from '../../../protocols/mesos/world.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { describeMesosAgentTimeout } from './faultEffects.ts'
import { explainWaitingMesosTask } from './scheduling.ts'
import {
  type FinishedMesosRun,
  fitsOnSomeMesosAgent,
  listMesosTaskHistories,
  listRemainingMesosAgents,
  type MesosTaskHistory,
  type MesosTasks,
  nameMesosTasks,
} from './tasks.ts'

type End = FinishedMesosRun['end']

/** The words are written only if a conclusion needs them. */
type Obstacle = () => Sentence

const isAbsent = (end: End, node: string): boolean =>
  isNodeCrashed(end, node) || isPartitionedFromMesosLeader(end, node)

const hostsBySize = new WeakMap<End, Map<string, readonly string[]>>()

/** Returns the agents that are large enough for a task. Thousands of tasks have only a few different sizes. */
const listPossibleHosts = (end: End, task: MesosTaskHistory): readonly string[] =>
  getOrCompute(
    getOrCompute(hostsBySize, end, () => new Map<string, readonly string[]>()),
    formatResourcesInWords(task),
    () => listRemainingMesosAgents(end).flatMap(([name, { total }]) => (resourcesFit(task, total) ? name : [])),
  )

export const isMesosTaskOversized = (end: End, task: MesosTaskHistory): boolean =>
  task.state === 'waiting' && listPossibleHosts(end, task).length === 0

export function listStuckMesosTasks(run: FinishedMesosRun): MesosTasks {
  const { end } = run
  const awaitsUser = leadingMasterState(end).offers.some(
    ({ framework }) => frameworkStateOf(end, framework).policy === 'manual' && !isAbsent(end, framework),
  )
  const isFinal = !mesosHasPendingWork(end)
  return listMesosTaskHistories(run).filter((task) => {
    const isRunning = task.execution?.returnedStep === Infinity && isNodeUp(end, task.agent ?? '')
    if (task.hasFinished || isRunning) return false
    return listObstacles(run, task).length > 0 || (isFinal && !(awaitsUser && fitsOnSomeMesosAgent(end, task)))
  })
}

/** Says that tasks cannot run, and names the first obstacle. */
export function explainStuckMesosTasks(
  run: FinishedMesosRun,
  tasks: MesosTasks,
): Pick<ValueExplanation, 'outcome' | 'detail'> {
  const [obstacle] = tasks.flatMap((task) => listObstacles(run, task))
  const isOversized = tasks.every((task) => isMesosTaskOversized(run.end, task))
  return {
    outcome: `${nameMesosTasks(tasks)} cannot run${isOversized ? `: ${tasks.length > 1 ? 'they fit' : 'it fits'} on no agent` : ''}`,
    detail: obstacle ? obstacle() : tasks[0] && explainWaitingMesosTask(run, tasks[0]),
  }
}

function listObstacles(run: FinishedMesosRun, task: MesosTaskHistory): Obstacle[] {
  const { end } = run
  const { framework, state, agent } = task
  const master = leadingMasterState(end)
  const owner = nodeInSentence(framework)
  if (isFrameworkRemoved(master, framework)) return [() => say`the master has removed ${owner}`]
  if (state === 'failed') return [() => say`${owner} gave up ${task.label} after attempt ${task.attempt}`]
  if (isMesosTaskOversized(end, task)) return [() => describeOversizedTask(end, task)]
  const obstacles: Obstacle[] = []
  if (!isMesosLeaderUp(end) && !hasStandbyMaster(end)) obstacles.push(() => ['no master is left to make offers'])
  const hosts = state === 'waiting' ? listPossibleHosts(end, task) : [agent ?? '']
  if (hosts.every((host) => isAbsent(end, host))) obstacles.push(() => describeAbsentHosts(run, task, hosts))
  // The master completes a launch that it has recorded, even without the framework.
  if (isAbsent(end, framework) && !findTaskAttempt(master.agents[agent ?? '']?.tasks, { ...task, task: task.name }))
    obstacles.push(() =>
      openOffersTo(master, framework).length > 0 && isMesosLeaderUp(end)
        ? say`the master gets no answer to its offer to ${owner}, so the offered resources stay locked`
        : say`only ${owner} can launch its own tasks, and it has no contact with the master`,
    )
  return obstacles
}

function describeAbsentHosts(run: FinishedMesosRun, task: MesosTaskHistory, hosts: readonly string[]): Sentence {
  const { end } = run
  const names = hosts.length > 3 ? `${hosts.length} agents` : nodesInSentence(hosts)
  if (task.state === 'waiting' || listPossibleHosts(end, task).every((host) => hosts.includes(host))) {
    const hasOthers = hosts.length < listRemainingMesosAgents(end).length
    return say`the master gets no reports from ${names}, and no other agent ${hasOthers ? 'is large enough' : 'exists'}`
  }
  const { state } = leadingMasterState(end).agents[task.agent ?? ''] ?? {}
  if (!isNodeUp(end, task.framework))
    return say`only ${nodeInSentence(task.framework)} could launch ${task.label} again`
  if (state === 'lost' || !isMesosLeaderUp(end))
    return say`${nodeInSentence(task.framework)} has got no status update and still expects ${task.label} to run on ${names}`
  return say`the run ends before the master marks ${names} dead, which takes ${describeMesosAgentTimeout(state === 'recovering')}`
}

function describeOversizedTask(end: End, task: MesosTaskHistory): Sentence {
  const agents = listRemainingMesosAgents(end)
  if (agents.length === 0) return ['the cluster has no agent left']
  const needs = `${task.label} needs ${formatResourcesInWords(task)} on one agent`
  const kind = nonzeroResourceKinds(task).find((one) =>
    agents.every(([, { total }]) => resourceAmount(task, one) > resourceAmount(total, one)),
  )
  const [name, largest] = (kind && greatest(agents, ([, { total }]) => resourceAmount(total, kind))) ?? []
  if (!kind || !name || !largest) return say`${needs}, and no agent is that large`
  return say`${needs}, and the ${agents.length > 1 ? 'largest' : 'only'} agent, ${nodeInSentence(name)}, has ${formatAmountInWords(kind, resourceAmount(largest.total, kind))}`
}
