import type { RunResultCheck, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { distinctItems, namesOfItems } from '../../engine/text/collections.ts'
import { abbreviateFrameworkName, formatMesosTaskLabel } from '../../narration/mesos/taskLabels.ts'
import {
  formatResourcesInWords as inWords,
  type Resources,
  resourceAmount,
  resourceKindsOf,
} from '../../protocols/mesos/resources.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import type { Cluster, ClusterFramework } from './cluster.ts'

/** A framework whose tasks all run on the agents that store their input. */
export interface PlacedTasks extends ClusterFramework {
  /** The agent of each task. */
  readonly inputs: readonly string[]
  /** The free resources of each agent after these tasks have started. */
  readonly freeAfter: ReadonlyMap<string, Resources>
}

const nameNthEvent = (event: string, n: number): string => (n === 1 ? event : `${event} #${n}`)

/** Returns the step in which the last of these tasks reaches its agent. */
function nameLastLaunch(agentOfEachTask: readonly string[]): string {
  const last = agentOfEachTask.at(-1)
  return nameNthEvent(`runTask master>${last}`, agentOfEachTask.filter((agent) => agent === last).length)
}

const checkAmounts = (path: string, amounts: Resources): RunResultCheck[] =>
  resourceKindsOf(amounts).map((kind) => ({ path: `${path}.${kind}`, equals: resourceAmount(amounts, kind) }))

const checkAgentsOfTasks = (agents: readonly string[]): RunResultCheck[] =>
  agents.map((agent, i) => ({ path: `tasks.${i}.agent`, equals: agent }))

/** Narrates the offer to the first framework, and then the offer of the declined resources to the second. */
export function createTwoFrameworksKeySteps(
  { agents, frameworks }: Cluster,
  first: PlacedTasks,
  second: PlacedTasks,
): ScenarioKeyStep[] {
  const labelTask = ({ name }: PlacedTasks, index: number): string =>
    formatMesosTaskLabel({ letters: abbreviateFrameworkName(name, namesOfItems(frameworks)) }, `task ${index + 1}`)
  const firstTasks = first.inputs.map((_, i) => labelTask(first, i))
  const secondTask = labelTask(second, 0)
  const used = distinctItems(first.inputs)
  const usedChips = joinItemsWithAnd(used.map((agent) => `[${agent}]`))
  const allInputs = [...first.inputs, ...second.inputs]
  const [firstAgent = '', secondAgent = ''] = [first.inputs[0], second.inputs[0]]
  const remainder = first.freeAfter.get(secondAgent) as Resources
  const hasOneTask = firstTasks.length === 1
  const keySteps: ScenarioKeyStep[] = [
    {
      at: `offer(${first.name})`,
      label: 'Offer 1',
      claim: `${first.name} registers before ${second.name}, so the master’s allocation module sends ${first.name} the first *resource offer*: the free resources on each agent (machine).`,
      subjects: {},
      check: agents
        .filter(({ name }) => used.includes(name))
        .flatMap((agent) => checkAmounts(`agents.${agent.name}.offered`, agent)),
      question: `Who should decide where each task runs: the master or ${first.name}?`,
    },
    {
      at: `accept(${first.name})`,
      label: 'Choice',
      claim: `${first.name}, not the master, chooses the agents. It picks the agent that *stores each task’s input*: ${joinItemsWithAnd(first.inputs.map((agent, i) => `[${agent}] for ${firstTasks[i]}`))}.`,
      subjects: { nodes: used },
      check: checkAgentsOfTasks(first.inputs),
      notes:
        'This is two-level scheduling: the master decides which framework gets an offer, and the framework decides which tasks to run on the offered resources.',
    },
    {
      at: `accept ${first.name}>master`,
      label: 'Reply',
      claim: `${first.name} sends ${hasOneTask ? 'task' : 'tasks'} ${joinItemsWithAnd(firstTasks)} to the master and *declines the rest* of the offer. The master forwards each task to the agent that ${first.name} chose.`,
      subjects: { nodes: used },
      check: used.flatMap((agent) => checkAmounts(`agents.${agent}.free`, first.freeAfter.get(agent) as Resources)),
    },
    {
      at: nameLastLaunch(first.inputs),
      label: 'Launch',
      claim: `${used.length === 1 ? `Agent ${usedChips} starts` : `Agents ${usedChips} each start`} an *executor*: a process that runs ${first.name}’s tasks on that agent.`,
      subjects: { nodes: used },
      check: used.map((agent) => ({ path: `agents.${agent}.executors`, equals: [first.name] })),
      question: `What should the master do with the resources that ${first.name} declined?`,
    },
    {
      at: `offer(${second.name})`,
      label: 'Offer 2',
      claim: `The master offers ${second.name} the resources that ${first.name} did not use. On [${secondAgent}], the offer contains *${inWords(remainder)}*, which is enough for task ${secondTask}.`,
      subjects: { nodes: [secondAgent] },
      check: checkAmounts(`agents.${secondAgent}.offered`, remainder),
    },
    {
      at: `accept(${second.name})`,
      label: 'Accept',
      claim: `${second.name} also chooses for itself: it picks [${secondAgent}] for task ${secondTask}, because that agent *stores the input of ${secondTask}*. It declines the rest.`,
      subjects: { nodes: [secondAgent] },
      check: checkAgentsOfTasks(allInputs),
    },
    {
      at: nameLastLaunch(allInputs),
      label: 'Sharing',
      claim: used.includes(secondAgent)
        ? `Task ${secondTask} starts in its own executor, so [${secondAgent}] now runs tasks from *both frameworks*.`
        : `Task ${secondTask} starts on [${secondAgent}], which ${first.name} declined. The cluster now runs tasks from *both frameworks*.`,
      subjects: { nodes: [secondAgent] },
      check: [...checkAgentsOfTasks(allInputs), { path: 'event.node', equals: secondAgent }],
    },
    {
      // Each task has already reported that it runs.
      at: nameNthEvent(`statusUpdate master>${first.name}`, firstTasks.length + 1),
      label: 'Release',
      in_flight: true,
      claim: `A status update tells ${first.name} that task ${firstTasks[0]} on [${firstAgent}] has finished. Mesos shares resources *task by task*, not machine by machine.`,
      subjects: { nodes: [firstAgent] },
      check: [
        { path: 'tasks.0.state', equals: 'finished' },
        { path: `tasks.${firstTasks.length}.state`, equals: 'running' },
      ],
      question: 'Which decisions did the master make in this run?',
      notes: 'It decided only which framework received each offer. The frameworks chose the tasks and the agents.',
    },
    {
      at: 'end',
      label: 'All done',
      claim: `${hasOneTask ? 'Both' : `All ${allInputs.length}`} tasks have finished, so *their resources are free again*. The master can offer them to any framework.`,
      subjects: {},
      check: [
        { path: 'tasks.length', equals: allInputs.length },
        ...allInputs.map((_, i) => ({ path: `tasks.${i}.state`, equals: 'finished' })),
      ],
      question: 'Why is this more efficient than giving each framework its own machines?',
      notes:
        'No machine belongs to one framework, so idle resources are available to the next framework that has work.',
    },
  ]
  return keySteps.map((keyStep) => ({ ...keyStep, show: { shares: false } }))
}
