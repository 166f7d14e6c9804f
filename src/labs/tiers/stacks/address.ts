import { QueryParser } from '../../../ui/sheet/query.ts'
import { PARTS, type Part, partOf } from './parts.ts'
import type { Place } from './relations.ts'

function readParts(text: string): readonly Part[] | undefined {
  const ids = text.split('.', PARTS.length)
  return ids.every(partOf) ? PARTS.filter(({ id }) => ids.includes(id)) : undefined
}

/** Parses URL state such as `part=spark&without=mesos.s3`. */
export function readAddress(rest: string): { readonly place: Place; readonly faults: readonly string[] } {
  const query = new QueryParser(rest)
  const part = query.read('part', partOf) ?? (partOf('mr') as Part)
  return { place: { part, without: query.read('without', readParts) ?? [] }, faults: query.faults }
}

export const readPlace = (rest: string): Place => readAddress(rest).place

export const formatPlace = ({ part, without }: Place): string =>
  `part=${part.id}${without.length > 0 ? `&without=${without.map(({ id }) => id).join('.')}` : ''}`
