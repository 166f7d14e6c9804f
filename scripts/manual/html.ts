import type { Token } from 'marked'

/** The text of inline Markdown, without its formatting. */
export const plainTextOf = (tokens: readonly Token[]): string =>
  tokens
    .map((token) => {
      if ('tokens' in token && token.tokens) return plainTextOf(token.tokens)
      return token.type !== 'html' && 'text' in token ? token.text : ''
    })
    .join('')
