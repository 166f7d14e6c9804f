/**
 * Wraps a text to `width` pixels, at spaces and line breaks if possible. If it needs more than `maxLines` lines, the
 * last line ends with an ellipsis.
 */
export function wrapText(text: string, width: number, character: number, most = 9): string[] {
  const fits = Math.max(4, Math.floor(width / character))
  const lines: string[] = []
  for (const line of text.split('\n').filter((part) => part !== '')) {
    let rest = line
    while (rest.length > fits) {
      const space = rest.lastIndexOf(' ', fits)
      const cut = space > 0 ? space : fits
      lines.push(rest.slice(0, cut))
      rest = rest.slice(cut).trimStart()
    }
    lines.push(rest)
  }
  if (lines.length <= most) return lines
  return [...lines.slice(0, most - 1), `${(lines[most - 1] as string).slice(0, fits - 1)}…`]
}
