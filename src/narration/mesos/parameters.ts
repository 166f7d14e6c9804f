import { distinctItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { ALLOCATION_MODULES } from '../../protocols/mesos/allocator/modules.ts'
import {
  formatAmountInWords,
  formatResourcesInWords,
  RESOURCE_KINDS,
  type Resources,
  resourceAmount,
} from '../../protocols/mesos/resources.ts'
import type { MesosConfig, MesosScenario } from '../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs, toMesosTaskSpecs } from '../../protocols/mesos/scenario/specs.ts'
import { abbreviateFrameworkName, formatMesosTaskByLetters } from './taskLabels.ts'

type Parameter = readonly [name: string, text: string]

const POLICIES = {
  greedy: 'scheduling greedily',
  delay: 'using delay scheduling',
  manual: 'scheduled manually',
} as const

/** One edit can change all of many agents, and is then described once. */
const MAX_NAMED_AGENTS = 8

/** @param owner completes an amount, such as "for task H1". */
const describeResources = (name: string, resources: Resources, owner: string): Parameter[] =>
  RESOURCE_KINDS.map((kind) => [
    `${name}/${kind}`,
    `${formatAmountInWords(kind, resourceAmount(resources, kind))} ${owner}`,
  ])

function describeAgents({ agents }: MesosConfig): Parameter[] {
  const specs = toAgentSpecs(agents)
  return specs.length > MAX_NAMED_AGENTS
    ? [['resources', `agents with ${distinctItems(specs.map(formatResourcesInWords)).join(' or ')}`]]
    : specs.flatMap((agent) => describeResources(`agents/${agent.name}`, agent, `on agent ${agent.name}`))
}

function describeFramework(
  { name, policy, tasks, wait_s, weight }: MesosConfig['frameworks'][number],
  letters: string,
): Parameter[] {
  let before = 0
  const ofTasks = tasks.flatMap((task): Parameter[] => {
    const [first] = toMesosTaskSpecs([{ ...task, count: 1 }], before)
    before += task.count
    const label = formatMesosTaskByLetters(letters, first?.name ?? '', task.job)
    const owner = `for ${task.count > 1 ? `each task like ${label.replace(/^task /, '')}` : label}`
    const id = `frameworks/${name}/${first?.name}`
    return [
      ...describeResources(id, task, owner),
      [`${id}/duration`, task.duration_s === undefined ? `no time limit ${owner}` : `${task.duration_s} s ${owner}`],
    ]
  })
  return [
    [`frameworks/${name}`, `${name} ${POLICIES[policy]}`],
    [`frameworks/${name}/wait`, `${name} waiting ${wait_s} s for data locality`],
    [`frameworks/${name}/weight`, `weight ${weight} for ${name}`],
    [`frameworks/${name}/tasks`, `${formatCount(before, 'task')} of ${name}`],
    ...ofTasks,
  ]
}

/** Returns a short description of each cluster setting that the user can change. */
export function describeMesosParameters({ config }: MesosScenario): Record<string, string> {
  const { agents, frameworks, masters, allocator, registration, allocation_interval_s, quota = [] } = config
  const names = frameworks.map(({ name }) => name)
  return {
    agents: formatCount(toAgentSpecs(agents).length, 'agent'),
    ...Object.fromEntries(describeAgents(config)),
    frameworks: formatCount(frameworks.length, 'framework'),
    masters: formatCount(masters, 'master'),
    allocator: `allocation by ${ALLOCATION_MODULES[allocator].title}`,
    registration: registration === 'together' ? 'frameworks registering together' : 'frameworks registering in order',
    interval: `offers every ${allocation_interval_s} s`,
    ...Object.fromEntries(
      frameworks.flatMap((one) => describeFramework(one, abbreviateFrameworkName(one.name, names))),
    ),
    ...Object.fromEntries(
      quota.map(({ role, cpus = 0, mem_gb = 0 }) => [
        `quota ${role}`,
        `${formatResourcesInWords({ cpus, mem_gb })} reserved for ${role}`,
      ]),
    ),
  }
}
