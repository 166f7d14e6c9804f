import { findByName, namesOfItems } from '../../engine/text/collections.ts'
import { quoteUserInput } from '../../engine/text/parsedInput.ts'
import {
  formatResourcesInWords as inWords,
  type Resources,
  resourcesFit,
  subtractResources,
} from '../../protocols/mesos/resources.ts'
import type { ProblemFieldReader, ProblemFieldTexts } from '../definition.ts'
import { createProblemScenarioHeader } from '../observedRun.ts'
import type { ScenarioDocument, SystemLesson } from '../system.ts'
import type { Cluster, ClusterAgent, ClusterFramework } from './cluster.ts'
import { createTwoFrameworksKeySteps, type PlacedTasks } from './twoFrameworksKeySteps.ts'

/** With more tasks, the headlines would be too long. */
const MAX_FIRST_TASKS = 3
const CHECKED_PROPERTIES = ['NoAgentOverCapacity', 'OneOfferAtATime', 'BooksAgree', 'EveryTaskRuns']
/** The first task ends first, while the task of the second framework still runs. */
const FIRST_TASK_s = 4
const OTHER_TASK_s = 6

/** "Resource offers to two frameworks". The cluster's first two frameworks have tasks, and the others are idle. */
export const twoFrameworksLesson: SystemLesson<Cluster> = {
  fields: {
    firstInputs: { label: 'Agents with the input of the first framework’s tasks', width: 200 },
    secondInput: { label: 'Agent with the input of the second framework’s task', width: 200 },
  },
  propose,
  createScenario,
}

/** Prefers an agent that both frameworks can share. The first framework gets a second task if one fits elsewhere. */
function propose({ agents, frameworks: [first, second] }: Cluster): ProblemFieldTexts {
  if (!first || !second) return {}
  const forFirst = agents.filter((agent) => resourcesFit(first.demand, agent))
  const forSecond = agents.filter((agent) => resourcesFit(second.demand, agent))
  const shared = forFirst.find((agent) => resourcesFit(second.demand, subtractResources(agent, first.demand)))
  const secondInput = shared ?? forSecond.find((agent) => forFirst.some((other) => other !== agent)) ?? forSecond[0]
  const firstInputs = [...(shared ? [shared] : []), ...forFirst.filter((agent) => agent !== secondInput)].slice(0, 2)
  return { firstInputs: namesOfItems(firstInputs).join(', '), secondInput: secondInput?.name ?? '' }
}

/** Returns the first two frameworks, or says why the cluster cannot show the lesson's point. */
function chooseFrameworks(
  { agents, frameworks }: Cluster,
  fields: ProblemFieldReader,
): [ClusterFramework, ClusterFramework] {
  const [first, second] = frameworks
  if (!first || !second)
    fields.refuse(
      'frameworks',
      'Enter at least 2 frameworks. The lesson shows how the master offers the second framework the resources that the first declines.',
    )
  if (agents.length < 2)
    fields.refuse('agents', 'Enter at least 2 agents. The lesson shows how a framework chooses among the agents.')
  const [forFirst = [], forSecond = []] = [first, second].map(({ name, demand }) => {
    const fitting = agents.filter((agent) => resourcesFit(demand, agent))
    if (fitting.length === 0)
      fields.refuse(
        'frameworks',
        `No agent is large enough for a task of ${name}, so ${name} would decline every offer.`,
      )
    return fitting
  })
  const fitsBeside = (used: ClusterAgent): boolean =>
    forSecond.some((agent) => agent !== used || resourcesFit(second.demand, subtractResources(agent, first.demand)))
  if (!forFirst.some(fitsBeside))
    fields.refuse(
      'frameworks',
      `A task of ${first.name} leaves no agent with enough resources for a task of ${second.name}, so the two frameworks cannot run at the same time.`,
    )
  return [first, second]
}

function createScenario(cluster: Cluster, fields: ProblemFieldReader): ScenarioDocument {
  const { agents, frameworks } = cluster
  const chosen = chooseFrameworks(cluster, fields)
  const free = new Map<string, Resources>(agents.map((agent) => [agent.name, agent]))

  function placeTasks(field: string, framework: ClusterFramework, maxCount: number): PlacedTasks {
    const inputs = (fields.texts[field] ?? '').split(/[,;]/).flatMap((name) => name.trim() || [])
    if (inputs.length < 1 || inputs.length > maxCount)
      fields.refuse(
        field,
        maxCount === 1
          ? 'Enter one agent.'
          : `Enter 1 to ${maxCount} agents, one for each task, with commas between them.`,
      )
    for (const name of inputs) {
      const left = free.get(name) ?? fields.refuse(field, `There is no agent ${quoteUserInput(name)}.`)
      if (!resourcesFit(framework.demand, left))
        fields.refuse(
          field,
          `Agent ${name} has only ${inWords(left)} free, but a task of ${framework.name} needs ${inWords(framework.demand)}. Choose another agent.`,
        )
      free.set(name, subtractResources(left, framework.demand))
    }
    return { ...framework, inputs, freeAfter: new Map(free) }
  }
  const first = placeTasks('firstInputs', chosen[0], MAX_FIRST_TASKS)
  const second = placeTasks('secondInput', chosen[1], 1)

  const listTasks = (name: string) => {
    const placed = findByName([first, second], name)
    return (placed?.inputs ?? []).map((agent, i) => ({
      name: `task ${i + 1}`,
      ...placed?.demand,
      duration_s: placed === first && i === 0 ? FIRST_TASK_s : OTHER_TASK_s,
      prefers: [agent],
    }))
  }
  const idleNote = frameworks.length > 2 ? ' Only these two frameworks have tasks.' : ''
  return {
    ...createProblemScenarioHeader('mesos', `Resource offers to ${first.name} and ${second.name}`),
    summary: `The master offers all free resources to ${first.name}. The resources that ${first.name} declines are offered to ${second.name}.${idleNote}`,
    config: { agents, frameworks: frameworks.map(({ name, weight }) => ({ name, weight, tasks: listTasks(name) })) },
    actions: [],
    expect: CHECKED_PROPERTIES.map((property) => ({ property, outcome: 'holds' })),
    beats: createTwoFrameworksKeySteps(cluster, first, second),
  }
}
