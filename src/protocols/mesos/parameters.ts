import type { Scenario } from '../../engine/scenario/scenario.ts'
import { allocators } from './allocator/modules.ts'
import type { MesosConfig } from './config.ts'
import { words } from './resources.ts'
import { agentSpecs } from './specs.ts'

const POLICIES = {
  greedy: 'scheduling greedily',
  delay: 'using delay scheduling',
  manual: 'scheduled manually',
} as const

const counted = (count: number, thing: string) => `${count} ${thing}${count === 1 ? '' : 's'}`

/** Returns a short description of each cluster setting that the user can change. */
export function parameters({ config }: Scenario): Record<string, string> {
  const { agents, frameworks, allocator, allocation_interval_s, quota = [] } = config as MesosConfig
  return {
    agents: counted(agentSpecs(agents).length, 'agent'),
    frameworks: counted(frameworks.length, 'framework'),
    allocator: `allocation by ${allocators[allocator].title}`,
    interval: `offers every ${allocation_interval_s} s`,
    ...Object.fromEntries(frameworks.map(({ name, policy }) => [`framework ${name}`, `${name} ${POLICIES[policy]}`])),
    ...Object.fromEntries(
      quota.map(({ role, cpus = 0, mem_gb = 0 }) => [
        `quota ${role}`,
        `${words({ cpus, mem_gb })} reserved for ${role}`,
      ]),
    ),
  }
}
