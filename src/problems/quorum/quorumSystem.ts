import type { Scenario } from '../../engine/scenario/scenario.ts'
import { createRecord } from '../../engine/text/collections.ts'
import { parsePastedInteger } from '../../engine/text/pastedList.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { numberedReplicaNames, type SingleKeyQuorumSystem } from '../../experiments/quorum/requestRun.ts'
import { sumOfVotes } from '../../experiments/quorum/voting.ts'
import type { QuorumScenario } from '../../protocols/quorum/config.ts'
import { withQuorumConfig, withReplicaCount } from '../../protocols/quorum/scenarioEdits.ts'
import { countVotes, resolveQuorumLevel } from '../../protocols/quorum/votes.ts'
import type { ProblemFieldReader, ProblemFieldTexts } from '../definition.ts'
import type { SystemDefinition } from '../system.ts'
import { parseVoteList, TYPED_QUORUM_LIMITS } from './voteList.ts'

export interface QuorumSystem extends SingleKeyQuorumSystem {
  readonly n: number
  /** The votes of each replica, in the order of `nodes`. */
  readonly voteCounts: readonly number[]
  readonly totalVotes: number
}

const REPLICAS = { min: 1, max: TYPED_QUORUM_LIMITS.replicas }
const QUORUM_SIZE = { min: 1, max: TYPED_QUORUM_LIMITS.totalVotes }
/** Stored lectures whose screens name no N show this many replicas, with majority quorums. */
const EXAMPLE_REPLICA_COUNT = 5

export const quorumSystem = {
  fields: {
    n: { label: 'Replicas (N)', range: REPLICAS },
    w: { label: 'Write quorum (W)', range: QUORUM_SIZE },
    r: { label: 'Read quorum (R)', range: QUORUM_SIZE },
    votes: { label: 'Votes of each replica', width: 176, fallback: '' },
  },
  help: 'Votes are optional. With votes such as “3, 1, 1, 1”, W and R count votes.',
  propose(typed: ProblemFieldTexts): ProblemFieldTexts {
    const [typedVotes, typedCount] = [parseVoteList(typed.votes ?? ''), parsePastedInteger(typed.n ?? '', REPLICAS)]
    const votes = typedVotes.ok ? typedVotes.value : []
    const n = typedCount.ok ? typedCount.value : votes.length || EXAMPLE_REPLICA_COUNT
    const majority = String(resolveQuorumLevel('QUORUM', sumOfVotes(votes) || n))
    return { n: String(n), votes: '', w: majority, r: majority }
  },
  parse(fields: ProblemFieldReader): QuorumSystem {
    const n = fields.integer('n', REPLICAS.min, REPLICAS.max)
    const typed = fields.read('votes', parseVoteList)
    if (typed.length > 0 && typed.length !== n)
      fields.refuse('votes', `Enter ${formatCount(n, 'number')}, one for each replica, or change N.`)
    const nodes = numberedReplicaNames(n)
    const voteCounts = nodes.map((_, i) => typed[i] ?? 1)
    const totalVotes = sumOfVotes(voteCounts)
    const isWeighted = voteCounts.some((count) => count !== 1)
    const votes = isWeighted ? createRecord(nodes, (_, i) => voteCounts[i] as number) : undefined
    const [w, r] = [fields.integer('w', 1, totalVotes), fields.integer('r', 1, totalVotes)]
    return { nodes, votes, voteCounts, totalVotes, n, w, r }
  },
  describe: (system: QuorumSystem): string => `${system.votes ? 'Replicas with ' : ''}${describeQuorumSizes(system)}`,
  readScenario(scenario: Scenario): ProblemFieldTexts | undefined {
    const { nodes, votes, n, w, r } = (scenario as QuorumScenario).config
    const voteCounts = votes ? nodes.map((name) => countVotes([name], votes)) : []
    if (n > REPLICAS.max || sumOfVotes(voteCounts) > QUORUM_SIZE.max) return undefined
    return { n: String(n), votes: voteCounts.join(', '), w: String(w), r: String(r) }
  },
  applyToScenario(scenario: Scenario, { n, w, r, votes, voteCounts }: QuorumSystem): Scenario {
    const old = scenario as QuorumScenario
    const resized = withReplicaCount(old, n)
    const { votes: _votes, ...config } = resized.config
    // With votes, every node is a replica of every key, and only strict quorums count votes.
    const nodes = votes || old.config.votes ? config.nodes.slice(0, n) : config.nodes
    const hasLostNodes = nodes.length < config.nodes.length
    const weighted = votes && {
      votes: createRecord(nodes, (_, i) => voteCounts[i] as number),
      ...({ scheme: 'quorum', sloppy: false, ackAfter: 0 } as const),
    }
    return withQuorumConfig(
      { ...resized, config, ...(hasLostNodes && { actions: listActionsWithin(resized, nodes) }) },
      { nodes, w, r, ...(hasLostNodes && { placement: {} }), ...weighted },
    )
  },
} satisfies SystemDefinition<QuorumSystem>

/** Returns the actions of a scenario, or none if an action names a node that is not among `kept`. */
function listActionsWithin({ config, actions }: QuorumScenario, kept: readonly string[]): QuorumScenario['actions'] {
  const named = new Set<unknown>(actions.flatMap((action) => Object.values(action).flat(2)))
  return config.nodes.some((name) => !kept.includes(name) && named.has(name)) ? [] : actions
}

export const describeQuorumSizes = ({ n, votes, voteCounts, w, r }: QuorumSystem): string =>
  `${votes ? `the votes (${voteCounts.join(', ')})` : `N = ${n}`}, W = ${w} and R = ${r}`
