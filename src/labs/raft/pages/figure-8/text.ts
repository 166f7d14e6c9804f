import { buildFigure8Panel, FIGURE8_TRACKED_LOG_ENTRY, type Figure8PanelModel, findLastElection } from './panelModel.ts'
import type { Figure8Ending, Figure8RunsByEnding } from './runs.ts'

export const FIGURE8_ENTRY_LABEL = `the term-${FIGURE8_TRACKED_LOG_ENTRY.term} entry`

export const FIGURE8_ROLE_LABELS = { leads: 'leader', down: 'down' } as const

export const formatFigure8ReplicaCount = ({ holders, rows }: Figure8PanelModel): string =>
  `${holders.length} of ${rows.length}`

export function formatFigure8Caption(panel: Figure8PanelModel): string {
  const { part, leader, term, holders } = panel
  return {
    a: `Term ${term}: ${leader} replicates an entry only to ${holders.filter((name) => name !== leader).join(', ')}`,
    b: `Term ${term}: ${leader} appends a different entry`,
    c: `Term ${term}: ${leader}’s old entry is on ${formatFigure8ReplicaCount(panel)} servers`,
    d: `Term ${term}: ${leader} overwrites ${FIGURE8_ENTRY_LABEL}`,
    e: `Instead, ${leader} replicates a term-${term} entry first`,
  }[part]
}

export function describeFigure8EntryStatus({ part, isLost, wasCommitted, holders }: Figure8PanelModel): string {
  if (isLost) return 'committed, then lost'
  if (holders.length === 0) return 'safely overwritten'
  if (!wasCommitted) return 'not committed'
  return part === 'e' ? 'safely committed' : 'treated as committed'
}

export function describeFigure8Consequence(runs: Figure8RunsByEnding, ending: Figure8Ending): string {
  const { candidate, wins } = findLastElection(runs[ending])
  if (!wins) return `${candidate} cannot be elected`
  return buildFigure8Panel(runs, ending).isAnswered ? 'the client had received ok' : 'the client never received ok'
}

export function narrateFigure8Panel(runs: Figure8RunsByEnding, panel: Figure8PanelModel): string {
  const { part, term, wasCommitted } = panel
  const [leader, first] = [`[${panel.leader}]`, `[${buildFigure8Panel(runs, 'a').leader}]`]
  const replicas = `${formatFigure8ReplicaCount(panel)} servers`
  switch (part) {
    case 'a':
      return `${leader} is the leader of term ${term} and appends a client’s write. The entry reaches only *${replicas}*, so it is ${describeFigure8EntryStatus(panel)}.`
    case 'b':
      return `${first} crashes. ${leader} is elected leader of term ${term} and appends *a different entry* at index ${FIGURE8_TRACKED_LOG_ENTRY.index}.`
    case 'c':
      return `${leader} wins term ${term} and replicates ${FIGURE8_ENTRY_LABEL} to ${replicas}. ${wasCommitted ? 'The current-term rule is disabled, so the entry is *treated as committed*' : 'The entry is from an older term, so it is *not committed*'}.`
    case 'd':
      return `${first} crashes, and ${leader} overwrites ${FIGURE8_ENTRY_LABEL}. ${wasCommitted ? '*A committed entry is lost*' : 'The entry was *never committed*'}, and ${describeFigure8Consequence(runs, part)}.`
    case 'e':
      return `Instead, ${leader} first replicates a term-${term} entry to a majority. Now ${FIGURE8_ENTRY_LABEL} is *${describeFigure8EntryStatus(panel)}*, and ${describeFigure8Consequence(runs, part)}.`
  }
}
