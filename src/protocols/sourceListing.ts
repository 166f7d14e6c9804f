import type { PseudocodeProcedure } from '../engine/run/protocol.ts'

/** Lists the user's JavaScript as one procedure. The line ids are `name.1`, `name.2`, … */
export function createListingFromUserJavaScript(name: string, source: string): PseudocodeProcedure[] {
  const lines = source
    .trimEnd()
    .split(/\r?\n/)
    .map((text, i) => ({
      id: `${name}.${i + 1}`,
      indent: Math.max(0, text.replaceAll('\t', '  ').search(/\S/)) / 2,
      text: text.trim(),
    }))
  return [{ name, signature: `${name}.js`, lines }]
}
