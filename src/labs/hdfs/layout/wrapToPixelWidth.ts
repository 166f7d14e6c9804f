/**
 * Wraps a text to `width` pixels, at spaces and line breaks if possible. If it needs more than `maxLines` lines, the
 * last line ends with an ellipsis.
 */
export function wrapToPixelWidth(text: string, width: number, charWidth: number, maxLines = 9): string[] {
  const fits = Math.max(4, Math.floor(width / charWidth))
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
  if (lines.length <= maxLines) return lines
  return [...lines.slice(0, maxLines - 1), `${(lines[maxLines - 1] as string).slice(0, fits - 1)}…`]
}
