import { lexer, type Token, type Tokens } from 'marked'
import { plainTextOf } from './html.ts'
import { INDEX_SOURCE, resolveLink } from './links.ts'

export interface NavigationGroup {
  readonly title: string
  readonly links: { readonly page: string; readonly text: string }[]
}

/**
 * Reads the navigation from the manual's index. Each second-level heading starts a group. The group lists the first
 * link of each list item or table row under that heading.
 */
export function parseNavigation(index: string, published: ReadonlySet<string>): NavigationGroup[] {
  const groups: NavigationGroup[] = []
  for (const block of lexer(index)) {
    if (block.type === 'heading' && block.depth === 2) {
      groups.push({ title: plainTextOf(block.tokens ?? []), links: [] })
    }
    for (const entry of entriesOf(block)) {
      const link = entry.find((token): token is Tokens.Link => token.type === 'link')
      const page = link && resolveLink(link.href, INDEX_SOURCE, published)
      if (link && page && /^[\w-]+\.html$/.test(page)) {
        groups.at(-1)?.links.push({ page, text: plainTextOf(link.tokens) })
      }
    }
  }
  return groups.filter(({ links }) => links.length > 0)
}

/** The tokens of each list item or table row in a block. */
function entriesOf(block: Token): Token[][] {
  if (block.type === 'list') return (block as Tokens.List).items.map(({ tokens }) => flatten(tokens))
  if (block.type !== 'table') return []
  return (block as Tokens.Table).rows.map((cells) => flatten(cells.flatMap(({ tokens }) => tokens)))
}

const flatten = (tokens: readonly Token[]): Token[] =>
  tokens.flatMap((token) => [token, ...flatten(('tokens' in token && token.tokens) || [])])
