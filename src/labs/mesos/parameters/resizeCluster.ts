import { findByName, namesOfItems } from '../../../engine/text/collections.ts'
import type { ResourceKind } from '../../../protocols/mesos/resources.ts'
import type { FrameworkConfig, MesosAgentConfig, MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../../protocols/mesos/scenario/specs.ts'

/** After the frameworks A and B comes C, whose task C1 is easier to read than F3's task F31. */
const FRAMEWORK_LETTERS = 'ABCDEFGH'

/**
 * Returns the configuration with `count` agents, by removing agents from the end or adding copies of the last agent.
 */
export function withAgentCount(config: MesosConfig, count: number): MesosConfig {
  if (!Array.isArray(config.agents)) return { ...config, agents: { ...config.agents, count } }
  const { agents } = config
  const last = agents.at(-1) ?? { name: '', cpus: 8, mem_gb: 8 }
  const kept = agents.slice(0, count)
  while (kept.length < count) kept.push({ ...last, name: findUnusedName('S', config, kept) })
  return { ...config, agents: kept, frameworks: withoutRemovedAgents(config.frameworks, kept) }
}

/** Returns the configuration with a new amount of one resource for an agent. */
export function withAgentCapacity(config: MesosConfig, name: string, kind: ResourceKind, amount: number): MesosConfig {
  const agents = toAgentSpecs(config.agents).map(({ rack, ...agent }) => ({
    ...agent,
    ...(rack === null ? {} : { rack }),
    ...(agent.name === name ? { [kind]: amount } : {}),
  }))
  return { ...config, agents }
}

/**
 * Returns the configuration with `count` frameworks, by removing frameworks from the end or adding copies of the last
 * framework.
 */
export function withFrameworkCount(config: MesosConfig, count: number): MesosConfig {
  const frameworks = config.frameworks.slice(0, count)
  const last = config.frameworks.at(-1)
  while (last !== undefined && frameworks.length < count) {
    const isLettered = frameworks.every(({ name }, i) => name === FRAMEWORK_LETTERS[i])
    const letter = isLettered ? FRAMEWORK_LETTERS[frameworks.length] : undefined
    const isFree = letter !== undefined && !findByName(toAgentSpecs(config.agents), letter)
    frameworks.push({ ...last, name: isFree ? letter : findUnusedName('F', config, frameworks) })
  }
  return { ...config, frameworks }
}

/** Each task has a list of preferred agents. Removes the agents that no longer exist from these lists. */
function withoutRemovedAgents(
  frameworks: readonly FrameworkConfig[],
  agents: readonly MesosAgentConfig[],
): FrameworkConfig[] {
  const names = new Set(namesOfItems(agents))
  return frameworks.map((framework) => ({
    ...framework,
    tasks: framework.tasks.map((task) => ({ ...task, prefers: task.prefers.filter((name) => names.has(name)) })),
  }))
}

/** Returns an unused name such as `F3`. The search starts at the number `kept.length + 1`. */
function findUnusedName(stem: string, config: MesosConfig, kept: readonly { readonly name: string }[]): string {
  const taken = new Set(namesOfItems([...toAgentSpecs(config.agents), ...config.frameworks, ...kept]))
  let number = kept.length + 1
  while (taken.has(`${stem}${number}`)) number++
  return `${stem}${number}`
}
