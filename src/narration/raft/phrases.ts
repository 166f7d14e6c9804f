import type { StepExplanation } from '../../engine/record/stepNote.ts'
import type { RaftTermChange, ServersCountedTowardMajority } from '../../protocols/raft/facts.ts'
import { formatRaftMessageLabel } from '../../protocols/raft/labels.ts'
import { formatCountTowardMajority } from '../../protocols/raft/log.ts'
import type { RaftMessage } from '../../protocols/raft/state.ts'
import { messageInSentence } from '../sentence.ts'

export const raftMessageInSentence = (message: RaftMessage) => messageInSentence(formatRaftMessageLabel(message))

export const formatLogEntryRange = (first: number, last: number): string =>
  first === last ? `entry ${last}` : `entries ${first} to ${last}`

export const formatRaftTermChange = ({ term, wasLeader }: RaftTermChange): string =>
  `${wasLeader ? 'becomes a follower in' : 'moves to'} term ${term}`

/** Returns "3 of 5", or "1 of 3 and 3 of 5" for a joint configuration. */
export const formatServerTally = (
  { configuration, servers }: ServersCountedTowardMajority,
  separator = ' and ',
): string => formatCountTowardMajority(configuration, (name) => servers.includes(name), separator)

/** Returns "3 of 5 servers", or "1 of 3 old and 3 of 5 new servers" for a joint configuration. */
export const formatServerTallyWithNoun = (count: ServersCountedTowardMajority): string =>
  `${formatServerTally(count, ' old and ')}${count.configuration.old ? ' new' : ''} servers`

export const explainStaleTermCheck = (procedure: string, term: number, currentTerm: number): StepExplanation => ({
  line: `${procedure}.older`,
  value: `${term} < ${currentTerm}`,
  outcome: term < currentTerm,
})
