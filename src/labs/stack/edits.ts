import { maxOverItems } from '../../engine/text/collections.ts'
import { isMachineName } from '../../protocols/stack/addresses.ts'
import type { CombinedSystemsConfig, CombinedSystemsScenario } from '../../protocols/stack/config.ts'

type Parts = CombinedSystemsConfig['parts']

/** Limits the HDFS replication factor and N to the number of machines, and limits W and R to N. */
function withValidSizes(
  scenario: CombinedSystemsScenario,
  { machines, parts }: CombinedSystemsConfig,
): CombinedSystemsScenario {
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

export function withMachineCount(scenario: CombinedSystemsScenario, count: number): CombinedSystemsScenario {
  const { machines, parts } = scenario.config
  return withValidSizes(scenario, { machines: { ...machines, count }, parts })
}

export function withSubprotocolConfig<P extends keyof Parts>(
  scenario: CombinedSystemsScenario,
  part: P,
  values: Partial<Parts[P]>,
): CombinedSystemsScenario {
  const { machines, parts } = scenario.config
  return withValidSizes(scenario, { machines, parts: { ...parts, [part]: { ...parts[part], ...values } } })
}

/**
 * Returns the lowest machine count that the user may choose. It is at least 4, and high enough to keep every machine
 * that an action refers to. For example, an action that crashes w6 requires 6 machines.
 */
export const minMachineCount = ({ actions }: CombinedSystemsScenario): number =>
  maxOverItems(actions, ({ node }) => (isMachineName(node) ? Number(String(node).slice(1)) : 0), 4)
