import { ballotOf, DISPUTED, type Panel, panelOf } from './picture.ts'
import type { Ending, Story } from './runs.ts'

export const ENTRY = `the term-${DISPUTED.term} entry`

export const ROLE_LABELS = { leads: 'leader', down: 'down' } as const

export const VOTE_LABELS = { yes: 'yes', no: 'no', down: 'down' } as const

export const copiesText = ({ holders, rows }: Panel): string => `${holders.length} of ${rows.length}`

export function captionOf(panel: Panel): string {
  const { part, leader, term, holders } = panel
  return {
    a: `Term ${term}: ${leader} replicates an entry only to ${holders.filter((name) => name !== leader).join(', ')}`,
    b: `Term ${term}: ${leader} appends a different entry`,
    c: `Term ${term}: ${leader}’s old entry is on ${copiesText(panel)} servers`,
    d: `Term ${term}: ${leader} overwrites ${ENTRY}`,
    e: `Instead, ${leader} replicates a term-${term} entry first`,
  }[part]
}

export function fateOf({ part, isLost, wasCommitted, holders }: Panel): string {
  if (isLost) return 'committed, then lost'
  if (holders.length === 0) return 'safely overwritten'
  if (!wasCommitted) return 'not committed'
  return part === 'e' ? 'safely committed' : 'treated as committed'
}

export function consequenceOf(story: Story, ending: Ending): string {
  const { candidate, wins } = ballotOf(story[ending])
  if (!wins) return `${candidate} cannot be elected`
  return panelOf(story, ending).isAnswered ? 'the client had received ok' : 'the client never received ok'
}

export function sentenceOf(story: Story, panel: Panel): string {
  const { part, term, wasCommitted } = panel
  const [leader, first] = [`[${panel.leader}]`, `[${panelOf(story, 'a').leader}]`]
  const copies = `${copiesText(panel)} servers`
  switch (part) {
    case 'a':
      return `${leader} is the leader of term ${term} and appends a client’s write. The entry reaches only *${copies}*, so it is ${fateOf(panel)}.`
    case 'b':
      return `${first} crashes. ${leader} is elected leader of term ${term} and appends *a different entry* at index ${DISPUTED.index}.`
    case 'c':
      return `${leader} wins term ${term} and replicates ${ENTRY} to ${copies}. ${wasCommitted ? 'The current-term rule is disabled, so the entry is *treated as committed*' : 'The entry is from an older term, so it is *not committed*'}.`
    case 'd':
      return `${first} crashes, and ${leader} overwrites ${ENTRY}. ${wasCommitted ? '*A committed entry is lost*' : 'The entry was *never committed*'}, and ${consequenceOf(story, part)}.`
    case 'e':
      return `Instead, ${leader} first replicates a term-${term} entry to a majority. Now ${ENTRY} is *${fateOf(panel)}*, and ${consequenceOf(story, part)}.`
  }
}
