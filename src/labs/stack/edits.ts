import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { StackConfig } from '../../protocols/stack/config.ts'
import { isMachine } from '../../protocols/stack/names.ts'

type Parts = StackConfig['parts']

/** Copies go down with the machines, W and R with N. */
function fitted(scenario: Scenario, { machines, parts }: StackConfig): Scenario {
  const { mapreduce, quorum } = parts
  const n = Math.min(quorum.n, machines.count)
  return {
    ...scenario,
    config: {
      machines,
      parts: {
        ...parts,
        mapreduce: { ...mapreduce, replication: Math.min(mapreduce.replication, machines.count) },
        quorum: { n, w: Math.min(quorum.w, n), r: Math.min(quorum.r, n) },
      },
    },
  }
}

export function withMachines(scenario: Scenario, count: number): Scenario {
  const { machines, parts } = scenario.config as StackConfig
  return fitted(scenario, { machines: { ...machines, count }, parts })
}

export function withPart<P extends keyof Parts>(scenario: Scenario, part: P, values: Partial<Parts[P]>): Scenario {
  const { machines, parts } = scenario.config as StackConfig
  return fitted(scenario, { machines, parts: { ...parts, [part]: { ...parts[part], ...values } } })
}

/** The fewest that still have all whom the script names. */
export const fewestMachines = ({ actions }: Scenario): number =>
  Math.max(4, ...actions.map(({ node }) => (isMachine(node) ? Number(String(node).slice(1)) : 0)))
