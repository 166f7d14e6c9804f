import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { ALLOCATION_MODULES } from '../allocator/modules.ts'
import { formatResources } from '../resources.ts'
import type { MesosConfig } from './config.ts'
import { toAgentSpecs } from './specs.ts'

const POLICIES = {
  greedy: 'scheduling greedily',
  delay: 'using delay scheduling',
  manual: 'scheduled manually',
} as const

/** Returns a short description of each cluster setting that the user can change. */
export function describeMesosParameters({ config }: Scenario): Record<string, string> {
  const { agents, frameworks, allocator, allocation_interval_s, quota = [] } = config as MesosConfig
  return {
    agents: formatCount(toAgentSpecs(agents).length, 'agent'),
    frameworks: formatCount(frameworks.length, 'framework'),
    allocator: `allocation by ${ALLOCATION_MODULES[allocator].title}`,
    interval: `offers every ${allocation_interval_s} s`,
    ...Object.fromEntries(frameworks.map(({ name, policy }) => [`framework ${name}`, `${name} ${POLICIES[policy]}`])),
    ...Object.fromEntries(
      quota.map(({ role, cpus = 0, mem_gb = 0 }) => [
        `quota ${role}`,
        `${formatResources({ cpus, mem_gb })} reserved for ${role}`,
      ]),
    ),
  }
}
