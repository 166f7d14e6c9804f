import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'

/** Returns the id in the listing of a line of the user's module. The first line is line 1. */
export const customSourceLineId = (line: number): string => `protocol.${line}`

export const customSourceLineNumber = (id: string): number => Number(id.split('.')[1])

/** The listing is the user's whole module, because a handler may call functions that are defined anywhere in it. */
export function createCustomListing(source: string): PseudocodeProcedure[] {
  const lines = source
    .trimEnd()
    .split(/\r?\n/)
    .map((text, i) => ({
      id: customSourceLineId(i + 1),
      indent: Math.max(0, text.replaceAll('\t', '  ').search(/\S/)) / 2,
      text: text.trim(),
    }))
  return [{ name: 'protocol', signature: 'protocol.js', lines }]
}
