export const code = (text: string): string => `\`${text}\``

export const codeList = (names: readonly string[]): string => names.map(code).join(', ')

/** Turns a schema description into Markdown: literal values become code, and other markup characters are escaped. */
export function formatProse(text = ''): string {
  return text.replace(/`[^`]*`|"[^"]*"|\b[a-z]+(?:_[a-z]+)+\b|[*<[\]]/g, (match) => {
    if (match.startsWith('`')) return match
    return match.length === 1 ? `\\${match}` : code(match)
  })
}

export function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
}
