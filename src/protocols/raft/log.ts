import { distinctItems } from '../../engine/text/collections.ts'
import { concatLogs, findLastConfigurationEntry, sliceLog } from './longLogs.ts'
import type { RaftClusterMembership, RaftLogEntry, RaftServerState } from './state.ts'

export const lastLogIndex = (s: RaftServerState): number => s.snapshot.lastIncludedIndex + s.log.length

/**
 * Returns the entry at an index, counted from 1. Returns undefined after the end of the log and inside the snapshot.
 */
const logEntryAt = (s: RaftServerState, index: number): RaftLogEntry | undefined =>
  s.log[index - s.snapshot.lastIncludedIndex - 1]

export const logTermAt = (s: RaftServerState, index: number): number | undefined =>
  index === s.snapshot.lastIncludedIndex ? s.snapshot.lastIncludedTerm : logEntryAt(s, index)?.term

export const lastLogTerm = (s: RaftServerState): number => logTermAt(s, lastLogIndex(s)) as number

/** Returns the entries after index `after`, up to and including `upTo`. */
export const logEntriesBetween = (
  { log, snapshot: { lastIncludedIndex } }: RaftServerState,
  after: number,
  upTo = Number.POSITIVE_INFINITY,
): readonly RaftLogEntry[] =>
  Object.freeze(sliceLog(log, Math.max(0, after - lastIncludedIndex), upTo - lastIncludedIndex))

/** Appends an entry with the leader's current term. */
export function appendLogEntry(s: RaftServerState, entry: Omit<RaftLogEntry, 'term'>): void {
  s.log = concatLogs(s.log, [Object.freeze({ term: s.currentTerm, ...entry })])
}

/**
 * Returns the whole log, including the entries that the snapshot replaced. The protocol's rules must not use it,
 * because a real server has deleted those entries.
 */
export const logIncludingSnapshot = ({
  snapshot: { covers },
  log,
}: Pick<RaftServerState, 'snapshot' | 'log'>): readonly RaftLogEntry[] =>
  covers.length === 0 ? log : concatLogs(covers, log)

/** Returns the latest configuration in a server's log, which applies even before it is committed (§6). */
export function latestClusterConfiguration(
  s: RaftServerState,
  servers: readonly string[],
  upTo = lastLogIndex(s),
): RaftClusterMembership & { readonly index: number } {
  const { log, snapshot } = s
  const position = findLastConfigurationEntry(log, upTo - snapshot.lastIncludedIndex)
  const command = position < 0 ? undefined : log[position]?.command
  if (command?.do === 'configure') {
    const index = snapshot.lastIncludedIndex + position + 1
    return { members: command.members, ...(command.old && { old: command.old }), index }
  }
  return { ...(snapshot.configuration ?? { members: servers }), index: 0 }
}

export const votersInConfiguration = ({ members, old }: RaftClusterMembership): readonly string[] =>
  old ? distinctItems([...old, ...members]) : members

const groupsOf = ({ members, old }: RaftClusterMembership) => (old ? [old, members] : [members])

export const hasMajorityInConfiguration = (
  configuration: RaftClusterMembership,
  counts: (name: string) => boolean,
): boolean => groupsOf(configuration).every((group) => 2 * group.filter(counts).length > group.length)

/** Returns "3 of 5", or "1 of 3 and 3 of 5" for a joint configuration. */
export const formatCountTowardMajority = (
  configuration: RaftClusterMembership,
  counts: (name: string) => boolean,
  separator = ' and ',
): string =>
  groupsOf(configuration)
    .map((group) => `${group.filter(counts).length} of ${group.length}`)
    .join(separator)
