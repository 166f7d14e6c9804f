import { readExampleSource } from '../../protocols/custom/examples.ts'

/**
 * Returns the code of an example protocol, adapted to a problem's nodes. The example's `conclusion` is removed, because
 * it explains only runs of the unchanged example.
 *
 * @param constants replace the example's constants of the same names. They are added last, so no edit touches them.
 */
export function adaptExampleProtocol(
  file: string,
  constants: Readonly<Record<string, unknown>>,
  edits: readonly (readonly [pattern: string | RegExp, replacement: string])[],
): string {
  let code = readExampleSource({ file }).replace(
    /^ {2}conclusion,\n|\n\/\/ Explains the end[\s\S]*|^ *\/\/ Break it.*\n/gm,
    '',
  )
  for (const [pattern, replacement] of edits) {
    const edited = code.replace(pattern, replacement)
    if (edited === code && pattern !== replacement)
      throw new Error(`The example ${file} no longer contains ${pattern}.`)
    code = edited
  }
  for (const [name, value] of Object.entries(constants))
    code = code
      .replace(new RegExp(`^const ${name} =.*\n`, 'm'), '')
      .replace('\n', () => `\nconst ${name} = ${JSON.stringify(value)}\n`)
  return code
}
