import type { ListingProcedure } from '../engine/run/protocol.ts'

/**
 * Builds a pseudocode procedure from a map of line names to line texts. Two leading spaces indent a line by one level.
 */
export function defineProcedure(
  name: string,
  signature: string,
  lines: Readonly<Record<string, string>>,
): ListingProcedure {
  return {
    name,
    signature,
    lines: Object.entries(lines).map(([line, text]) => ({
      id: `${name}.${line}`,
      indent: 1 + text.search(/\S/) / 2,
      text: text.trimStart(),
    })),
  }
}
