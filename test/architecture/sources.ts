import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, posix, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync } from 'vite'

const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * An import in the file `from`. For a relative import, `to` is a path from the project root. Otherwise it is the
 * package name.
 */
export interface Import {
  from: string
  to: string
  typeOnly?: boolean
}

export interface Source {
  path: string
  imports: Import[]
  /** Uses of the real clock, random numbers or timers, instead of the kernel's simulated versions. */
  impurities: string[]
  /** Bypasses of the type checker, such as `any` and ignore directives. */
  escapes: string[]
  /** The fields that hold narration, such as `says` in `{ says: ['Node 58 crashes'] }`. */
  narrationFields: string[]
  /** The strings and JSX texts that can be prose. `{}` marks a value in a template. */
  texts: string[]
  /** Whether importing the file calls a `subscribe` method. */
  subscribesOnImport: boolean
}

interface Node {
  type: string
  [field: string]: unknown
}

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof (value as Node).type === 'string'

/** Returns all syntax nodes, except for the children of the nodes for which `isOpaque` is true. */
function nodesIn(value: unknown, isOpaque?: (node: Node) => boolean, found: Node[] = []): Node[] {
  if (Array.isArray(value)) {
    for (const one of value) nodesIn(one, isOpaque, found)
  } else if (isNode(value)) {
    found.push(value)
    if (!isOpaque?.(value)) nodesIn(Object.values(value), isOpaque, found)
  }
  return found
}

const nameOf = (node: unknown) => (isNode(node) && node.type === 'Identifier' ? String(node.name) : undefined)

const literalOf = (node: unknown) =>
  isNode(node) && node.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined

/**
 * Returns the specifier that a syntax node imports through a statement, re-export, dynamic import, type import or
 * worker URL.
 */
function specifierIn(node: Node): string | undefined {
  switch (node.type) {
    case 'ImportDeclaration':
    case 'ExportNamedDeclaration':
    case 'ExportAllDeclaration':
    case 'ImportExpression':
    case 'TSImportType':
      return literalOf(node.source)
    case 'NewExpression': {
      const [path, base] = node.arguments as unknown[]
      return nameOf(node.callee) === 'URL' && isNode(base) && isNode(base.object) && base.object.type === 'MetaProperty'
        ? literalOf(path)
        : undefined
    }
    default:
      return undefined
  }
}

const clocksAndTimers = new Set([
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'requestAnimationFrame',
  'requestIdleCallback',
])
const globalObjects = new Set(['globalThis', 'window', 'self', 'global'])

/** Returns the name of the clock, random number or timer API that a syntax node uses. */
function impurityIn(node: Node): string | undefined {
  if (node.type === 'MemberExpression') {
    const object = nameOf(node.object)
    const property = nameOf(node.property) ?? literalOf(node.property)
    if (object === 'Math' && property === 'random') return 'Math.random'
    if (object === 'Date' || object === 'performance' || object === 'crypto') return `${object}.${property}`
    if (object && globalObjects.has(object) && property && clocksAndTimers.has(property)) return property
  }
  if (node.type === 'NewExpression' || node.type === 'CallExpression') {
    const callee = nameOf(node.callee)
    if (callee === 'Date') return 'Date'
    if (callee && clocksAndTimers.has(callee)) return callee
  }
  return undefined
}

const isText = (node: Node) => node.type === 'TemplateLiteral' || literalOf(node) !== undefined

const isFactReport = ({ type, callee }: Node) =>
  type === 'CallExpression' && isNode(callee) && /^note(Detail)?$/.test(nameOf(callee.property) ?? '')

const hasWords = (node: Node) =>
  /[a-z] | [a-z]/i.test(node.type === 'TemplateElement' ? (node.value as { raw: string }).raw : (literalOf(node) ?? ''))

/** Returns the name of a field of an object literal if the field gives a protocol narration, or holds a sentence. */
function narrationFieldIn(node: Node): string | undefined {
  if (isFactReport(node) && nodesIn(node.arguments).some(hasWords)) return 'fact'
  if (node.type !== 'ObjectExpression') return undefined
  // A call is skipped, because the schema of a challenge has a field `says` with a description.
  const isNarration = ({ key, value }: Node) =>
    /^(narration|says|sends|milestone)$/.test(nameOf(key) ?? '') &&
    (value as Node).type !== 'CallExpression' &&
    nodesIn(value).some(isText)
  return nameOf((node.properties as Node[]).find(isNarration)?.key)
}

/** A single lowercase word is a name in code, unless it is the noun of a count. */
function proseIn(node: Node): string | undefined {
  if (node.type === 'JSXText') return String(node.value).replaceAll(/\s+/g, ' ')
  if (node.type === 'CallExpression' && nameOf(node.callee)?.startsWith('formatCount'))
    return `{} ${literalOf((node.arguments as unknown[])[1]) ?? ''}`
  const text =
    node.type === 'TemplateLiteral'
      ? (node.quasis as Node[]).map(({ value }) => (value as { raw: string }).raw).join('{}')
      : literalOf(node)
  return text !== undefined && /^[A-Z]|\s/.test(text) ? text : undefined
}

const isFunction = ({ type }: Node) => /^(Arrow)?Function(Declaration|Expression)$/.test(type)

const isSubscription = ({ type, callee }: Node) =>
  type === 'CallExpression' && isNode(callee) && nameOf(callee.property) === 'subscribe'

export function readSource(path: string, text: string): Source {
  const { program, comments, errors } = parseSync(path, text)
  if (errors.length > 0) throw new Error(`${path}: ${errors[0]?.message}`)
  const body = program.body as unknown as Node[]
  const source: Source = {
    path,
    imports: [],
    impurities: [],
    escapes: [],
    narrationFields: [],
    texts: [],
    subscribesOnImport: nodesIn(body, isFunction).some(isSubscription),
  }
  for (const node of nodesIn(program)) {
    const specifier = specifierIn(node)
    if (specifier !== undefined) {
      source.imports.push({
        from: path,
        to: resolve(path, specifier),
        typeOnly: node.importKind === 'type' || node.exportKind === 'type' || node.type === 'TSImportType',
      })
    }
    const impurity = impurityIn(node)
    if (impurity) source.impurities.push(impurity)
    const narrationField = narrationFieldIn(node)
    if (narrationField) source.narrationFields.push(narrationField)
    const prose = proseIn(node)
    if (prose) source.texts.push(prose)
    if (node.type === 'TSAnyKeyword') source.escapes.push('any')
    // `Object(x)` has the type `any`.
    if (node.type === 'CallExpression' && (node.callee as Node).name === 'Object') source.escapes.push('Object(…)')
  }
  for (const { value } of comments) {
    const directive = /^\s*(@ts-(?:ignore|expect-error|nocheck))/.exec(value)?.[1]
    if (directive) source.escapes.push(directive)
  }
  return source
}

/** Resolves a specifier, and removes the query string that tells Vite how to load the file. */
function resolve(from: string, specifier: string) {
  const path = specifier.replace(/\?.*$/, '')
  return path.startsWith('.') ? posix.join(dirname(from).split(sep).join('/'), path) : path
}

/** Returns whether a path, relative to the project root, is an existing file. */
export const isFile = (path: string) => existsSync(join(root, path)) && statSync(join(root, path)).isFile()

/** Returns the paths of all files in `src`, including style sheets. */
export function listSourceFiles(): string[] {
  return readdirSync(join(root, 'src'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).split(sep).join('/'))
    .sort()
}

export function readAllSources(): Source[] {
  return listSourceFiles()
    .filter((path) => /\.[cm]?tsx?$/.test(path))
    .map((path) => readSource(path, readFileSync(join(root, path), 'utf8')))
}
