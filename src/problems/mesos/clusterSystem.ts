import type { World } from '../../engine/kernel/world.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { findByName, namesOfItems } from '../../engine/text/collections.ts'
import { quoteUserInput } from '../../engine/text/parsedInput.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { MESOS_LIMITS, type MesosScenario } from '../../protocols/mesos/scenario/config.ts'
import { type ProblemFieldReader, type ProblemFieldTexts, readForm } from '../definition.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import type { SystemDefinition } from '../system.ts'
import {
  type Cluster,
  type ClusterAgent,
  formatAgents,
  formatFrameworks,
  parseAgents,
  parseFrameworks,
} from './cluster.ts'
import { listRemovedNodes, readClusterOfScenario, withCluster, withClusterOfFrame } from './clusterScenario.ts'

/** More names would not fit into a title. */
const MAX_NAMED_FRAMEWORKS = 3

export const clusterSystem = {
  fields: {
    agents: { label: 'Agents (name, resources)', width: 260, lines: 3 },
    frameworks: { label: 'Frameworks (name, demands of one task, optional weight)', width: 400, lines: 3 },
  },
  help: 'Write “S1: 8 CPU, 16 GB” or “S1 to S9: 8 CPU, 16 GB”, or paste a table. GPUs (“1 GPU”) and a framework’s weight (“2x”) may follow.',
  /** The example of the DRF paper (Ghodsi et al., NSDI 2011, section 4.1), on two agents. */
  example: { agents: 'S1: 4 CPU, 8 GB\nS2: 5 CPU, 10 GB', frameworks: 'A: 1 CPU, 4 GB\nB: 3 CPU, 1 GB' },
  parse(fields: ProblemFieldReader): Cluster {
    const agents = fields.read('agents', parseAgents)
    const hasGpus = agents.some(({ gpus }) => gpus)
    const frameworks = fields.read('frameworks', (text) => parseFrameworks(text, hasGpus, MESOS_LIMITS.frameworks))
    const shared = frameworks.find(({ name }) => findByName(agents, name))
    if (shared) fields.refuse('frameworks', `An agent already has the name ${quoteUserInput(shared.name)}.`)
    return { agents, frameworks }
  },
  describe({ agents, frameworks }: Cluster): string {
    const names =
      frameworks.length > MAX_NAMED_FRAMEWORKS
        ? formatCount(frameworks.length, 'framework')
        : joinItemsWithAnd(namesOfItems(frameworks))
    return `Cluster of ${formatCount(agents.length, 'agent')} for ${names}`
  },
  readScenario(scenario: Scenario): ProblemFieldTexts | undefined {
    const { agents, frameworks } = readClusterOfScenario(scenario as MesosScenario)
    const texts = { agents: formatAgents(agents), frameworks: formatFrameworks(frameworks) }
    return readForm(clusterSystem, texts).error === undefined ? texts : undefined
  },
  applyFrame: (scenario: Scenario, frame: World): Scenario => withClusterOfFrame(scenario as MesosScenario, frame),
  applyToScenario(scenario: Scenario, cluster: Cluster): Scenario {
    const changed = withCluster(scenario as MesosScenario, cluster)
    if (listRemovedNodes(scenario as MesosScenario, cluster).length === 0) return changed
    // The title and the key steps may name a node that is gone.
    const { schema, lab, seed, network, config, actions, until_ms, without, instead } = changed
    return {
      schema,
      lab,
      title: clusterSystem.describe(cluster),
      summary: 'The master offers the free resources of the agents, and each framework places its own tasks.',
      seed,
      network,
      config,
      actions,
      expect: [],
      ...(until_ms !== undefined && { until_ms }),
      ...(without && { without }),
      ...(instead && { instead }),
    }
  },
} satisfies SystemDefinition<Cluster>

/** Returns a problem's `propose`. The problem has no field for the agents, but its own fields follow them. */
export const proposeOnAgents =
  (propose: (agents: readonly ClusterAgent[]) => ProblemFieldTexts) =>
  (typed: ProblemFieldTexts): ProblemFieldTexts => {
    const agents = parseAgents(typed.agents ?? '')
    return agents.ok ? propose(agents.value) : {}
  }
