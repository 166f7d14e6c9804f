import { withoutItem } from '../../../../engine/text/collections.ts'
import {
  buildRaftFigure8Panel,
  FIGURE8_TRACKED_LOG_ENTRY,
  findLastElection,
  type RaftFigure8PanelModel,
} from './panelModel.ts'
import type { RaftFigure8Ending, RaftFigure8RunsByEnding } from './runs.ts'

export const FIGURE8_TRACKED_ENTRY_LABEL = `the term-${FIGURE8_TRACKED_LOG_ENTRY.term} entry`

export const FIGURE8_ROLE_LABELS = { leads: 'leader', down: 'down' } as const

export const formatFigure8ReplicaCount = ({ holders, rows }: RaftFigure8PanelModel): string =>
  `${holders.length} of ${rows.length}`

export function formatFigure8Caption(panel: RaftFigure8PanelModel): string {
  const { part, leader, term, holders } = panel
  return {
    a: `Term ${term}: ${leader} replicates an entry only to ${withoutItem(holders, leader).join(', ')}`,
    b: `Term ${term}: ${leader} appends a different entry`,
    c: `Term ${term}: ${leader}’s old entry is on ${formatFigure8ReplicaCount(panel)} servers`,
    d: `Term ${term}: ${leader} overwrites ${FIGURE8_TRACKED_ENTRY_LABEL}`,
    e: `Instead, ${leader} replicates a term-${term} entry first`,
  }[part]
}

export function describeFigure8EntryStatus({ part, isLost, wasCommitted, holders }: RaftFigure8PanelModel): string {
  if (isLost) return 'committed, then lost'
  if (holders.length === 0) return 'safely overwritten'
  if (!wasCommitted) return 'not committed'
  return part === 'e' ? 'safely committed' : 'treated as committed'
}

export function describeFigure8EndingResult(runs: RaftFigure8RunsByEnding, ending: RaftFigure8Ending): string {
  const { candidate, wins } = findLastElection(runs[ending])
  if (!wins) return `${candidate} cannot be elected`
  return buildRaftFigure8Panel(runs, ending).isAnswered ? 'the client had received ok' : 'the client never received ok'
}

export function narrateFigure8Panel(runs: RaftFigure8RunsByEnding, panel: RaftFigure8PanelModel): string {
  const { part, term, wasCommitted } = panel
  const [leader, first] = [`[${panel.leader}]`, `[${buildRaftFigure8Panel(runs, 'a').leader}]`]
  const replicas = `${formatFigure8ReplicaCount(panel)} servers`
  switch (part) {
    case 'a':
      return `${leader} is the leader of term ${term} and appends a client’s write. The entry reaches only *${replicas}*, so it is ${describeFigure8EntryStatus(panel)}.`
    case 'b':
      return `${first} crashes. ${leader} is elected leader of term ${term} and appends *a different entry* at index ${FIGURE8_TRACKED_LOG_ENTRY.index}.`
    case 'c':
      return `${leader} wins term ${term} and replicates ${FIGURE8_TRACKED_ENTRY_LABEL} to ${replicas}. ${wasCommitted ? 'The current-term rule is disabled, so the entry is *treated as committed*' : 'The entry is from an older term, so it is *not committed*'}.`
    case 'd':
      return `${first} crashes, and ${leader} overwrites ${FIGURE8_TRACKED_ENTRY_LABEL}. ${wasCommitted ? '*A committed entry is lost*' : 'The entry was *never committed*'}, and ${describeFigure8EndingResult(runs, part)}.`
    case 'e':
      return `Instead, ${leader} first replicates a term-${term} entry to a majority. Now ${FIGURE8_TRACKED_ENTRY_LABEL} is *${describeFigure8EntryStatus(panel)}*, and ${describeFigure8EndingResult(runs, part)}.`
  }
}
