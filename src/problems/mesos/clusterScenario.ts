// Reads the cluster of a scenario, and writes a cluster into a scenario.
import * as v from 'valibot'
import { isNodeUp, type World } from '../../engine/kernel/world.ts'
import { haveSameJsonText } from '../../engine/text/canonical.ts'
import { findByName, namesOfItems, withoutItems } from '../../engine/text/collections.ts'
import { DEFAULT_TASK_SIZE, type Resources, resourcesEqual } from '../../protocols/mesos/resources.ts'
import {
  type FrameworkConfig,
  type MesosAction,
  type MesosAgentConfig,
  type MesosScenario,
  mesosFrameworkSchema,
} from '../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../protocols/mesos/scenario/specs.ts'
import type { Cluster } from './cluster.ts'

/** The tasks of a framework that the scenario gives no tasks. */
const NEW_TASKS = { count: 3, duration_s: 5, prefers: [] }

/** Returns the resources that the form has. It has no network bandwidth. */
const sizeOf = ({ cpus, mem_gb, gpus }: Resources): Resources => ({ cpus, mem_gb, ...(gpus ? { gpus } : {}) })

function withSize<Item extends Resources>(item: Item, size: Resources): Item {
  const { gpus: _gpus, ...others } = item
  return { ...others, ...sizeOf(size) } as Item
}

const listAddedAgents = (actions: readonly MesosAction[]): MesosAgentConfig[] =>
  actions.flatMap((action) => (action.do === 'addAgent' ? [action.agent] : []))

const listAddedFrameworks = (actions: readonly MesosAction[]): FrameworkConfig[] =>
  actions.flatMap((action) => (action.do === 'addFramework' ? [action.framework] : []))

const listSubmittedTasks = (actions: readonly MesosAction[], framework: string): Resources[] =>
  actions.flatMap((action) => (action.do === 'submit' && action.framework === framework ? [action.task] : []))

/** Includes the nodes that actions add. A framework's demand is the size of its first task. */
export function readClusterOfScenario({ config, actions }: MesosScenario): Cluster {
  return {
    agents: [...toAgentSpecs(config.agents), ...listAddedAgents(actions)].map((agent) => ({
      name: agent.name,
      ...sizeOf(agent),
    })),
    frameworks: [...config.frameworks, ...listAddedFrameworks(actions)].map(({ name, tasks, weight }) => ({
      name,
      demand: sizeOf(tasks[0] ?? listSubmittedTasks(actions, name)[0] ?? DEFAULT_TASK_SIZE),
      weight,
    })),
  }
}

/** Returns the names of the scenario's agents and frameworks that the cluster lacks. */
export function listRemovedNodes(scenario: MesosScenario, cluster: Cluster): string[] {
  const old = readClusterOfScenario(scenario)
  return (['agents', 'frameworks'] as const).flatMap((kind) =>
    withoutItems(namesOfItems<string>(old[kind]), namesOfItems<string>(cluster[kind])),
  )
}

const mentionsName = (value: unknown, names: readonly unknown[]): boolean =>
  typeof value === 'object' && value !== null
    ? Object.values(value).some((item) => mentionsName(item, names))
    : names.includes(value)

/** A node keeps the settings that the form lacks. A changed demand resizes all tasks of its framework. */
export function withCluster(scenario: MesosScenario, cluster: Cluster): MesosScenario {
  const { config } = scenario
  const old = readClusterOfScenario(scenario)
  const removed = listRemovedNodes(scenario, cluster)

  function findChangedDemand(name: string): Resources | undefined {
    const [before, after] = [old, cluster].map(({ frameworks }) => findByName(frameworks, name)?.demand)
    return before && after && resourcesEqual(before, after) ? undefined : after
  }
  function updateFramework(framework: FrameworkConfig): FrameworkConfig {
    const { name } = framework
    const demand = findChangedDemand(name)
    const tasks = framework.tasks.map((task) => ({
      ...withSize(task, demand ?? task),
      prefers: withoutItems(task.prefers, removed),
    }))
    const needsTasks = demand && tasks.length + listSubmittedTasks(scenario.actions, name).length === 0
    return {
      ...framework,
      weight: findByName(cluster.frameworks, name)?.weight ?? framework.weight,
      tasks: needsTasks ? [{ ...NEW_TASKS, ...sizeOf(demand) }] : tasks,
    }
  }
  function updateAction(action: MesosAction): MesosAction {
    if (action.do === 'addAgent')
      return { ...action, agent: withSize(action.agent, findByName(cluster.agents, action.agent.name) ?? action.agent) }
    if (action.do === 'addFramework') return { ...action, framework: updateFramework(action.framework) }
    if (action.do === 'submit')
      return { ...action, task: withSize(action.task, findChangedDemand(action.framework) ?? action.task) }
    return action
  }

  const actions = scenario.actions.map(updateAction).filter((action) => !mentionsName(action, removed))
  const added = namesOfItems([...listAddedAgents(actions), ...listAddedFrameworks(actions)])
  const isInitial = ({ name }: { name: string }): boolean => !added.includes(name)
  const oldAgents = toAgentSpecs(config.agents).map(({ rack, ...agent }) => ({
    ...agent,
    ...(rack !== null && { rack }),
  }))
  const agents = cluster.agents
    .filter(isInitial)
    .map((agent) => withSize(findByName(oldAgents, agent.name) ?? agent, agent))
  const frameworks = cluster.frameworks
    .filter(isInitial)
    .map(({ name }) => updateFramework(findByName(config.frameworks, name) ?? v.parse(mesosFrameworkSchema, { name })))
  // Identical agents keep their short form while they stay the same.
  const hasSameAgents = haveSameJsonText(old.agents, cluster.agents)
  return { ...scenario, config: { ...config, agents: hasSameAgents ? config.agents : agents, frameworks }, actions }
}

/** Returns the scenario without the agents and frameworks that have crashed, or that an action removes. */
export function withClusterOfFrame(scenario: MesosScenario, frame: World): MesosScenario {
  const { agents, frameworks } = readClusterOfScenario(scenario)
  const removed = scenario.actions.flatMap((action) =>
    action.do === 'removeAgent' ? [action.agent] : action.do === 'removeFramework' ? [action.framework] : [],
  )
  const isPresent = ({ name }: { name: string }): boolean => isNodeUp(frame, name) && !removed.includes(name)
  return withCluster(scenario, { agents: agents.filter(isPresent), frameworks: frameworks.filter(isPresent) })
}
