import { readdirSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { type Plugin, parseSync } from 'vite'

/**
 * A string that looks like English but is an identifier, a file format or source code. Both fields are regular
 * expressions; without `text`, the exception covers the whole file.
 */
interface Exception {
  file: string
  text?: string
  why: string
}

const folder = new URL('./exceptions/', import.meta.url)
const exceptions: Exception[] = readdirSync(folder).flatMap((file) =>
  JSON.parse(readFileSync(new URL(file, folder), 'utf8')),
)

const ACCENTS = { a: 'áàâäãå', e: 'éèêëēė', i: 'íìîïīĩ', o: 'óòôöõō', u: 'úùûüūũ' }
const TWO_WORDS = /[A-Za-z]{2}[,:;.]? [A-Za-z]{2}|[A-Za-z]{2} [aI] |^[aAI] [a-z]{2}/
const TEXT_ATTRIBUTES = /^(aria-label|aria-description|title|alt|placeholder|label)$/
const TECHNICAL_ATTRIBUTES = /^(className|key|id|style|d|transform|viewBox|preserveAspectRatio|rel|sandbox|data-.*)$/
const TEXT_PROPERTIES = /^(label|title|summary|meaning|hint|claim|question)$/

/** Accents every vowel, in a different way for each string, so two copies of one phrase no longer match. */
function reword(text: string, seed: number): string {
  let state = seed
  // Escapes and HTML entities are syntax.
  return text.replace(/\\u\{?[\da-f]+\}?|\\x..|\\.|&#?\w+;|[aeiou]/gi, (match) => {
    const accents = ACCENTS[match]
    if (accents === undefined) return match
    state = (Math.imul(state, 1103515245) + 12345) >>> 0
    return accents[(state >>> 16) % accents.length]
  })
}

/** Returns the ranges of a module's source that contain user-facing text. */
function proseRanges(program, source: string, file: string): [number, number][] {
  const ranges: [number, number][] = []
  const own = exceptions.filter((exception) => new RegExp(exception.file).test(file))
  const isExcepted = (node) =>
    own.some(({ text }) => text === undefined || new RegExp(text).test(source.slice(node.start, node.end)))
  const hasOnlyLabels = file.endsWith('/milestones.ts') && /^src\/(protocols|narration)\//.test(file)

  const visit = (node, isText: boolean) => {
    if (Array.isArray(node)) {
      for (const child of node) visit(child, false)
      return
    }
    if (typeof node?.type !== 'string' || /^(Import|ExportAll|TSLiteralType)/.test(node.type)) return
    if (node.type === 'JSXText') {
      if (!isExcepted(node)) ranges.push([node.start, node.end])
    } else if (node.type === 'Literal') {
      if (typeof node.value === 'string' && (isText || TWO_WORDS.test(node.value)) && !isExcepted(node))
        ranges.push([node.start, node.end])
    } else if (node.type === 'TemplateLiteral') {
      const isProse = isText || hasOnlyLabels || node.quasis.some(({ value }) => TWO_WORDS.test(value.raw))
      if (isProse && !isExcepted(node)) ranges.push(...node.quasis.map(({ start, end }) => [start, end]))
      visit(node.expressions, false)
    } else if (node.type === 'TaggedTemplateExpression') visit(node.quasi, node.tag.name === 'say')
    else if (node.type === 'JSXAttribute') {
      if (!TECHNICAL_ATTRIBUTES.test(node.name.name)) visit(node.value, TEXT_ATTRIBUTES.test(node.name.name))
    } else if (node.type === 'JSXExpressionContainer') visit(node.expression, isText)
    else if (node.type === 'Property') visit(node.value, TEXT_PROPERTIES.test(node.key.name))
    else if (node.type === 'ArrowFunctionExpression') visit(node.body, hasOnlyLabels)
    else for (const child of Object.values(node)) if (typeof child === 'object') visit(child, false)
  }
  visit(program, false)
  return ranges
}

/** With `REWORD=1`, changes the spelling of all prose in `src/`. Only wording snapshots may be affected. */
export function rewordPlugin(): Plugin | undefined {
  if (process.env.REWORD !== '1') return undefined
  return {
    name: 'reword',
    enforce: 'pre',
    transform(source, id) {
      const file = relative(process.cwd(), id).replaceAll('\\', '/')
      if (!/^src\/.*\.tsx?$/.test(file)) return null
      const letters = source.split('')
      const fileSeed = file.split('').reduce((hash, letter) => Math.imul(hash, 31) + letter.charCodeAt(0), 0)
      for (const [start, end] of proseRanges(parseSync(id, source).program, source, file)) {
        const reworded = reword(source.slice(start, end), fileSeed + start)
        for (let i = start; i < end; i++) letters[i] = reworded[i - start]
      }
      return { code: letters.join(''), map: null }
    },
  }
}
