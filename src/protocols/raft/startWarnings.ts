import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ScenarioLintWarning } from '../../engine/scenario/warning.ts'
import type { RaftConfig } from './config.ts'
import { highestInitialTerm } from './initialNodes.ts'

/** The terms of a log's entries. */
type Log = readonly number[]

/** Finds initial states that Raft cannot reach. An invariant that fails after such a start says nothing about Raft. */
export function raftInitialStateWarnings(scenario: Scenario): ScenarioLintWarning[] {
  const config = scenario.config as RaftConfig
  return [...electionWarnings(config), ...logWarnings(config)]
}

/** The election restriction (section 5.4.1): a server refuses a candidate whose log is less up-to-date than its own. */
function electionWarnings(config: RaftConfig): ScenarioLintWarning[] {
  const { servers, members = servers, leader, logs, term = highestInitialTerm(config) + 1 } = config
  if (leader === undefined) return []
  const logAtElection = entriesBefore(term, logs[leader] ?? [])
  const refusing = members.filter((name) => {
    const log = logs[name] ?? []
    // The leader has written to this log since the election, so its contents at that time are unknown.
    return !log.includes(term) && isMoreUpToDate(log, logAtElection)
  })
  const votes = members.length - refusing.length
  if (2 * votes > members.length) return []
  return [
    {
      code: 'impossibleStart',
      path: 'config.leader',
      text: `${leader} cannot have won the election for term ${term}. Its log is less up-to-date than the log of ${refusing.join(' and of ')}, so it gets at most ${votes} of ${members.length} votes.`,
    },
  ]
}

/** All entries of a term come from one leader, so they follow the same entries in every log (section 5.3). */
function logWarnings({ logs }: RaftConfig): ScenarioLintWarning[] {
  const all = Object.entries(logs)
  return all.flatMap(([name, log], i): ScenarioLintWarning[] => {
    for (const [otherName, other] of all.slice(0, i)) {
      const term = log.find(
        (item) => other.includes(item) && entriesBefore(item, log).join() !== entriesBefore(item, other).join(),
      )
      if (term === undefined) continue
      return [
        {
          code: 'impossibleStart',
          path: `config.logs.${name}`,
          text: `the logs of ${otherName} and ${name} differ before their first entry of term ${term}. Raft cannot reach this state, because all entries of a term come from one leader.`,
        },
      ]
    }
    return []
  })
}

const entriesBefore = (term: number, log: Log): Log => log.filter((entry) => entry < term)

function isMoreUpToDate(log: Log, other: Log): boolean {
  const [lastTerm, otherLastTerm] = [log.at(-1) ?? 0, other.at(-1) ?? 0]
  return lastTerm === otherLastTerm ? log.length > other.length : lastTerm > otherLastTerm
}
