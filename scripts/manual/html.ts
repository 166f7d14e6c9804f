import type { Token } from 'marked'

export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;')

/** The text of inline Markdown, without its formatting. */
export const plainTextOf = (tokens: readonly Token[]): string =>
  tokens
    .map((token) => {
      if ('tokens' in token && token.tokens) return plainTextOf(token.tokens)
      return token.type !== 'html' && 'text' in token ? token.text : ''
    })
    .join('')
