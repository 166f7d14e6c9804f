import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { marked, type Token, type Tokens } from 'marked'

export const ROOT = fileURLToPath(new URL('../../../', import.meta.url))

/** A Markdown file of the repository. */
export interface Page {
  /** Relative to the repository, with forward slashes. */
  readonly path: string
  readonly text: string
  /** All tokens in reading order, including nested tokens. */
  readonly tokens: readonly Token[]
}

/** A fenced code block. The fence `json title="a.json" output` has a language and two attributes. */
export interface Sample {
  readonly language: string
  readonly attributes: Readonly<Record<string, string | undefined>>
  readonly text: string
}

export const PAGE_PATHS: readonly string[] = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => `docs/${file.replaceAll(sep, '/')}`)
    .sort(),
]

export function parsePage(path: string, text: string): Page {
  const tokens: Token[] = []
  void marked.walkTokens(marked.lexer(text), (token) => void tokens.push(token))
  return { path, text, tokens }
}

const pages = new Map<string, Page>()

export function readPage(path: string): Page {
  const page = pages.get(path) ?? parsePage(path, readFileSync(join(ROOT, path), 'utf8'))
  pages.set(path, page)
  return page
}

export const existsInRepository = (path: string): boolean => existsSync(join(ROOT, path))

interface TokenTypes {
  code: Tokens.Code
  codespan: Tokens.Codespan
  heading: Tokens.Heading
  html: Tokens.HTML
  image: Tokens.Image
  link: Tokens.Link
}

export function tokensOf<Type extends keyof TokenTypes>(page: Page, type: Type): TokenTypes[Type][] {
  return page.tokens.filter((token): token is TokenTypes[Type] => token.type === type)
}

export function samplesOf(page: Page): Sample[] {
  return tokensOf(page, 'code').map(({ lang = '', text }) => {
    const [first, ...others] = lang.matchAll(/([\w-]+)(?:=(?:"([^"]*)"|(\S+)))?/g)
    const attributes = others.map(([, name, quoted, bare]) => [name, quoted ?? bare ?? ''])
    return { language: first?.[1] ?? '', attributes: Object.fromEntries(attributes), text }
  })
}

/** The text of all inline code and code blocks. */
export function codeOf(page: Page): string[] {
  return [...tokensOf(page, 'codespan'), ...tokensOf(page, 'code')].map(({ text }) => text)
}

/** The part of a page from a level 2 heading to the next such heading. It is empty if the heading is missing. */
export function sectionOf(page: Page, title: string): Page {
  const headings = tokensOf(page, 'heading').filter(({ depth }) => depth === 2)
  const index = headings.findIndex(({ text }) => text === title)
  const [start, end] = [headings[index], headings[index + 1]]
  const tokens = start ? page.tokens.slice(page.tokens.indexOf(start), end && page.tokens.indexOf(end)) : []
  return { path: page.path, text: tokens.map(({ raw }) => raw).join('\n'), tokens }
}
