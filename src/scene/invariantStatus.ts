import { isPropertyViolated, type Property, type PropertyVerdict } from '../engine/checker/property.ts'
import type { Address } from '../engine/kernel/role.ts'
import { capitalize } from '../engine/text/plural.ts'

/** `pending` covers an invariant that is temporarily false and one that cannot be checked yet. */
export type InvariantStatus = 'holds' | 'violated' | 'pending'

const MAX_LISTED = 4

export function invariantStatus(property: Property, verdict: PropertyVerdict, config: unknown): InvariantStatus {
  if (verdict.holds) return 'holds'
  return isPropertyViolated(property, verdict, config) ? 'violated' : 'pending'
}

/** Names the failure of an invariant. An invariant that the user wrote has only its name. */
export const formatViolatedProperty = ({ label, violationLabel }: Property): string =>
  violationLabel ?? `“${label}” is violated`

/** The status in words, such as "Temporarily false at nodes 44 and 50". */
export function formatInvariantStatus(property: Property, verdict: PropertyVerdict, status: InvariantStatus): string {
  if (status === 'holds') return 'Holds at this step'
  if (verdict.outside !== undefined) return capitalize(verdict.outside)
  const where = formatOffenders(verdict.where ?? [], property.offenderNoun)
  return `${status === 'violated' ? 'Violated' : 'Temporarily false'}${where}`
}

function formatOffenders(offenders: readonly Address[], noun: string | undefined): string {
  if (offenders.length === 0) return ''
  const hidden = offenders.length - MAX_LISTED
  const names = new Intl.ListFormat('en-US').format([
    ...offenders.slice(0, MAX_LISTED).map(String),
    ...(hidden > 0 ? [`${hidden} more`] : []),
  ])
  const plural = offenders.length === 1 ? '' : 's'
  if (noun !== undefined) return ` for ${noun}${plural} ${names}`
  return typeof offenders[0] === 'number' ? ` at node${plural} ${names}` : ` for ${names}`
}
