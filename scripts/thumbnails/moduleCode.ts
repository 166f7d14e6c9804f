export interface Style {
  readonly file: string
  /** Maps each class name to the scoped name that appears in the rendered markup. */
  readonly classes: Readonly<Record<string, string>>
}

const SCOPED_NAME = /_[\w-]+/g

/**
 * Generates a JavaScript module that exports `pictures`. Each CSS class name in their markup is replaced by a reference
 * to its CSS module. Without this reference, the build would consider the class unused and drop its style.
 */
export function generateModuleCode(pictures: object, allStyles: readonly Style[]): string {
  const words = new Set(JSON.stringify(pictures).match(SCOPED_NAME))
  const styles = allStyles.filter(({ classes }) => Object.values(classes).some((scoped) => words.has(scoped)))
  const imports = styles.map(({ file }, i) => `import style${i} from ${JSON.stringify(file)}`)
  const sources = new Map(
    styles.flatMap(({ classes }, i) =>
      Object.entries(classes).map(([name, scoped]) => [scoped, `\${style${i}[${JSON.stringify(name)}]}`]),
    ),
  )
  // Use template literals, because a concatenation with this many parts would nest too deeply for the parser.
  const codeOf = (value: unknown): string => {
    if (typeof value === 'string')
      return `\`${value.replace(/[`$\\]/g, '\\$&').replace(SCOPED_NAME, (word) => sources.get(word) ?? word)}\``
    if (Array.isArray(value)) return `[${value.map(codeOf).join()}]`
    if (typeof value !== 'object' || value === null) return JSON.stringify(value)
    const fields = Object.entries(value).map(([name, one]) => `${JSON.stringify(name)}:${codeOf(one)}`)
    return `{${fields.join()}}`
  }
  return [...imports, `export default ${codeOf(pictures)}`].join('\n')
}
