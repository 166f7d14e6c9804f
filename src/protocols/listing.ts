import type { Procedure } from '../engine/run/protocol.ts'

/** A procedure of a listing from its lines by their names; two spaces before a text indent it. */
export function procedure(name: string, signature: string, lines: Readonly<Record<string, string>>): Procedure {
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
