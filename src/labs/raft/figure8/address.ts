import { QueryParser, typedKeys } from '../../../ui/sheet/query.ts'

export const PARTS = ['a', 'b', 'c', 'd', 'e'] as const
export type Part = (typeof PARTS)[number]

export const LINES = { in: 'Enabled', out: 'Disabled' } as const
export type Line = keyof typeof LINES

export interface Place {
  readonly part: Part
  readonly line: Line
}

/** Parses the page's part of the URL, such as `part=d&line=out`. */
export function readAddress(rest: string): { readonly place: Place; readonly faults: readonly string[] } {
  const query = new QueryParser(rest)
  const place = { part: query.oneOf('part', PARTS) ?? 'a', line: query.oneOf('line', typedKeys(LINES)) ?? 'in' }
  return { place, faults: query.faults }
}

export const readPlace = (rest: string): Place => readAddress(rest).place

export const formatPlace = ({ part, line }: Place): string => `part=${part}&line=${line}`
