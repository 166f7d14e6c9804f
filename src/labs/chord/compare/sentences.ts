import { actionWords } from '../../../ui/timeline/words.ts'
import type { Comparison, Standing } from './comparison.ts'

/** Which of the things that must always hold a column breaks: `breaks At most one ring`. */
export function brokenWords(standings: readonly Standing[]): string | undefined {
  const labels = standings.flatMap(({ property, state }) => (state === 'violated' ? [property.label] : []))
  return labels.length === 0 ? undefined : `violates ${labels.map((label) => `“${label}”`).join(', ')}`
}

/** One column in the summary. */
export interface Said {
  readonly variant: string
  readonly rings: string
  /** Whether it is the number of rings that is wrong. */
  readonly ringsBroken: boolean
  readonly broken: string | undefined
}

/** The properties that say how many rings there may be. */
const OF_RINGS: ReadonlySet<string> = new Set(['AtLeastOneRing', 'AtMostOneRing'])

/** Whether a column breaks what must hold of the number of its rings. */
export function areRingsBroken(standings: readonly Standing[]): boolean {
  return standings.some(({ property, state }) => state === 'violated' && OF_RINGS.has(property.name))
}

/** What differs between the columns, in words for those who cannot see them. */
export function summaryWords(said: readonly Said[]): string {
  const [first] = said
  const isSame = said.every(({ rings, broken }) => rings === first?.rings && broken === first.broken)
  if (isSame) return `All three versions: ${first?.rings ?? ''}${first?.broken ? `, ${first.broken}` : ''}.`
  return `${said
    .map(({ variant, rings, broken }) => `${variant}: ${rings}${broken === undefined ? '' : `, ${broken}`}`)
    .join('; ')}.`
}

/** `action 8 of 10: fail 19`, or what there is before the first action. */
export function placeWords({ alignment, script, protocol }: Comparison, position: number): string {
  const part = alignment.partAt(position)
  const action = script[part - 1]
  if (position === 0 || action === undefined) return 'Start'
  return `Action ${part} of ${script.length}: ${actionWords(action, protocol, undefined)}`
}
