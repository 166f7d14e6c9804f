import type { OpenRun } from '../../../store/opened.ts'
import { operationsOf } from '../history/operations.ts'
import { verdictOf } from '../history/verdict.ts'
import { whyText } from '../history/words.ts'
import type { Shown } from './shown.ts'
import { missedBy, staleText } from './staleness.ts'

/** A wrong result in the figure, with its explanation. */
export interface Trouble {
  readonly kind: 'stale' | 'notLinearizable'
  readonly label: string
  readonly why: string
}

/** Reports that the displayed get is stale, or else that the history of its key is not linearizable. */
export function troubleAt({ frame, recording, cursor }: OpenRun, { key, get }: Shown): Trouble | undefined {
  const missed = missedBy(frame, get)
  if (missed !== undefined && get !== undefined)
    return { kind: 'stale', label: 'Stale read', why: staleText(get, missed, recording) }
  const verdict = key === undefined ? undefined : verdictOf(recording, key, cursor)
  if (key === undefined || verdict?.linearizable !== false) return undefined
  return {
    kind: 'notLinearizable',
    label: 'Not linearizable',
    why: whyText(verdict.violation, operationsOf(recording, key)),
  }
}
