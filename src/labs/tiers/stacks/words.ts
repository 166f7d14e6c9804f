import type { Part } from './parts.ts'
import { needsOf, type Place, type Relation, stopped, works } from './relations.ts'

export const RELATIONS: Readonly<Record<Relation, string>> = {
  chosen: 'selected',
  base: 'dependency',
  counterpart: 'equivalent',
  gone: 'removed',
  stopped: 'stops working',
}

/** Formats a list such as `Hive, Pig and Impala`. Returns an empty string for an empty list. */
export const listText = (parts: readonly Part[], type: Intl.ListFormatType = 'conjunction'): string =>
  new Intl.ListFormat('en-GB', { type }).format(new Set(parts.map(({ name }) => name)))

export const needsText = (needs: readonly (readonly Part[])[]): string =>
  needs.map((any) => listText(any, 'disjunction')).join(needs.some((any) => any.length > 1) ? ', and ' : ' and ')

/** More components than this are shown as a count instead of by name. */
const MOST_NAMES = 5

export function sentenceOf({ part, without }: Place): string {
  if (without.includes(part)) {
    const isBeside = ({ stack }: Part) => stack === part.stack
    const few = (parts: readonly Part[]) => (parts.length > MOST_NAMES ? `${parts.length} components` : listText(parts))
    const lost = stopped(without).filter(isBeside)
    return `Without ${few(without.filter(isBeside))}, *${few(lost) || 'no other component'}* ${lost.length > 1 ? 'stop' : 'stops'} working.`
  }
  const missing = needsOf(part).filter((any) => !any.some((one) => works(one, without)))
  return missing.length > 0
    ? `*${part.name}* stops working, because it needs ${needsText(missing)}.`
    : `*${part.name}* ${part.does}.`
}
